// From the placeholders of a draft to a correction, as the office, the leader and a citizen see it.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract } from '../../src/features/announcements/contract.ts';
import { contract as figures } from '../../src/features/document-figures/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { call, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';
import { foundBody, PAPERS } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

const NOTE = 'Sửa kim ngạch xuất khẩu';
const REPORT = `${PAPERS['ca-nam.txt'].replace('đạt 4.350', 'ước đạt trên 4.350')}
Có 3/3 chỉ tiêu đạt và vượt kế hoạch.`;
const TWO_COUNTS = /Bài nêu hai số chỉ tiêu đạt và vượt: 3\/3/;

it('fills placeholders by an input method, and shows a correction to the leader and on the old number', async () => {
  await app.withPage('vanphong', WIDE, async (page, context) => {
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [PAPERS['nghi-quyet.txt'], REPORT].map((text, at) => ({
        name: `${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2022');
    await press(page, /^Lưu 2 chỉ tiêu/);
    await press(page, 'Soạn thông báo');
    const text = page.getByRole('textbox', { name: 'Nội dung thông báo' });
    const inputMethod = await context.newCDPSession(page);
    for (const [at, words] of [
      'Đã vượt khó.',
      'Ít dự án mới.',
      'Đã đối chiếu.',
      'Thu ngân sách đạt 3.450 tỷ đồng.',
    ].entries()) {
      await text.locator('.todo').last().click();
      if (at === 0)
        await inputMethod.send('Input.imeSetComposition', { text: 'Đa', selectionStart: 2, selectionEnd: 2 });
      await page.keyboard.insertText(words);
      await text.getByText(words, { exact: true }).waitFor();
    }
    await page.getByText('Số gõ tay: 1 số khác số liệu.').waitFor();
    await page.getByText(TWO_COUNTS).waitFor();
    const id = new URL(page.url()).pathname.split('/').at(-1)!;
    await page.goto('/app/announcements');
    const current = async () => ({
      id,
      expectedRevision: (await call(page, contract.getAnnouncement, { id })).revision,
    });
    await call(page, contract.publishAnnouncement, await current());

    await page.goto('/cong-khai/an-binh');
    await page.getByText('Thu ngân sách nhà nước (số ước)').waitFor();
    await expectUsable(page);
    await page.goto('/cong-khai/an-binh/chi-tieu');
    await page.getByRole('cell', { name: /trên 4.350\stỷ đồng số ước/ }).waitFor();
    await expectUsable(page);
    const oldNumber = await page.getByRole('link', { name: '870 triệu USD' }).getAttribute('href');

    const wrong = (await call(page, figures.listDocumentFigures, {})).figures.find(
      ({ value }) => value === '870',
    )!;
    await call(page, readings.correctDocumentFigure, { id: wrong.id, value: '880' });
    await page.goto('/app/readings/year?year=2023');
    await page.getByText(/Thông báo đã công bố .* có 2 số khác/).waitFor();
    await page.getByRole('link', { name: 'Xem và đính chính' }).click();
    await page.waitForURL(({ pathname }) => pathname.endsWith(id));
    const { digest } = await call(page, contract.listDraftUpdates, { id });
    await call(page, contract.applyDraftUpdates, { ...(await current()), digest: digest! });
    await page.goto(`/app/announcements/${id}`);
    const dialog = page.getByRole('dialog');
    const submit = async (note: string) => {
      await press(page, 'Trình lãnh đạo');
      await dialog.getByLabel('Đính chính điều gì').fill(note);
      await expectUsable(page);
      await dialog.getByRole('button', { name: 'Trình lãnh đạo' }).click();
      await page.getByText(/Đang chờ lãnh đạo duyệt/).waitFor();
    };
    await submit('Sửa một con số');
    await app.withPage('lanhdao', WIDE, async (leader) => {
      await leader.goto('/app/approvals');
      await leader.getByText(TWO_COUNTS).waitFor();
      await leader.getByText(/bài ghi 3.450.*số liệu là 4.350/).waitFor();
      await leader
        .getByRole('region', { name: 'So với bản đã công bố' })
        .getByRole('insertion')
        .filter({ hasText: '880' })
        .waitFor();
      await leader.getByText('Lời đính chính sẽ đăng: “Sửa một con số”').waitFor();
      await press(leader, 'Trả lại');
      await press(leader, 'Câu chữ');
      await leader.getByRole('dialog').getByRole('button', { name: 'Trả lại' }).click();
      await submit(NOTE);
      await leader
        .getByRole('region', { name: 'So với bản bị trả lại' })
        .getByText('kim ngạch xuất khẩu')
        .waitFor();
      await expectUsable(leader);
      await press(leader, 'Duyệt công bố');
      await page.getByRole('button', { name: 'Trình lại' }).waitFor();
    });

    await press(page, /đính chính/i);
    await dialog.getByText(`Lời đính chính đã duyệt: “${NOTE}”`).waitFor();
    await dialog.getByRole('checkbox').check();
    await expectUsable(page);
    await dialog.getByRole('button', { name: /đính chính/i }).click();
    await dialog.waitFor({ state: 'hidden' });
    expect((await call(page, contract.getAnnouncement, { id })).versions.at(-1)?.note).toBe(NOTE);
    await page.goto(oldNumber!);
    expect(await page.locator('.notice').innerText()).toMatch(/^Đã đính chính ngày .* Số hiện hành là 880/);
    await expectUsable(page);
  });
});
