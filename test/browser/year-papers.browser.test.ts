// Loading a year into an empty body: several documents uploaded at once, one question answered, everything saved with
// one button.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { contract as yearPapers } from '../../src/features/year-papers/contract.ts';
import { PROBABLE_LINK } from '../linking/probable-link.ts';
import { expectAccessible, expectAccessibleAtBothSizes } from './accessible.ts';
import { call, confirm, expectUsable, press } from './actions.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';
import { foundBody, PAPERS } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

it('reads all documents of a year, asks one question, and fills the overview', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const title = (name: string) => page.getByRole('heading', { level: 1, name }).waitFor();
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      Object.entries(PAPERS).map(([name, text]) => ({
        name,
        mimeType: 'application/octet-stream',
        buffer: Buffer.from(text),
      })),
    );
    await title('4 văn bản của năm 2023, còn 2 câu hỏi');
    await page.getByRole('listitem').filter({ hasText: 'ban-hong.pdf' }).getByText('chưa đọc được').waitFor();
    await button('Lưu 2 chỉ tiêu, 5 số').waitFor();
    await expectAccessibleAtBothSizes(page);

    const adoption = page.locator('.question:focus', { hasText: 'đã được thông qua chưa' });
    await button('Đến câu hỏi').click();
    await adoption.waitFor();
    await button('Dùng 2.310 tỷ đồng').click();
    await page.getByText('Không số nào bị giữ lại').waitFor();
    await adoption.waitFor();
    await page.locator('summary', { hasText: /đã trả lời/i }).click();
    await press(page, /^Đổi: /);
    await button('Dùng 2.310 tỷ đồng').click();
    await page.getByText('Không số nào bị giữ lại').waitFor();
    await page.locator('.year-targets li', { hasText: 'xuất khẩu' }).getByText('Xấp xỉ đạt').waitFor();
    await button('Đã thông qua').click();
    await page.getByLabel('Ngày thông qua').fill('09/12/2022');
    await page.keyboard.press('Tab');
    await title('4 văn bản của năm 2023 đã sẵn sàng để lưu');
    await button('Lưu 2 chỉ tiêu, 5 số').click();
    await page.getByText('Đã lưu 2 chỉ tiêu và 5 số từ 4 văn bản').waitFor();
    await title('Năm 2023 đã lưu 4 văn bản');
    await expectAccessible(page);

    await page.getByRole('link', { name: 'Xem tổng quan năm 2023' }).click();
    await title('Kết quả thực hiện Nghị quyết năm 2023');
    const rows = await page.locator('.targets tbody tr:not(.group)').allTextContents();
    expect(rows.map((row) => /4\.350|870/.exec(row)?.[0])).toEqual(['4.350', '870']);
  });
});

it('warns of a target that waits for an answer when the conference opens and above the draft', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const resolution = `${PAPERS['nghi-quyet.txt']}- Kim ngạch xuất khẩu: 980 triệu USD.\n`;
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [resolution, PAPERS['ca-nam.txt']].map((text, at) => ({
        name: `van-ban-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2021')),
      })),
    );
    await press(page, /^Lưu 1 chỉ tiêu/);
    await page.getByText('Đã lưu 1 chỉ tiêu').waitFor();
    await page.getByText('Đã lưu: Chỉ tiêu, kế hoạch năm 2021').waitFor();
    await page.getByRole('button', { name: /^Số còn lại: Chỉ tiêu/ }).waitFor();
    const { id } = await call(page, conferences.createConference, {
      title: 'Hội nghị tổng kết năm 2021',
      organ: 'Ban Chấp hành Đảng bộ tỉnh',
      term: 'XII',
      period: '2021',
      days: ['2021-12-28'],
      place: 'An Bình',
      incumbents: 45,
    });
    const warning = page.getByText('1 chỉ tiêu chưa vào nghị quyết và chưa được tính.');
    await page.goto(`/app/conferences/${id}`);
    await press(page, 'Khai mạc');
    await warning.waitFor();
    await confirm(page, 'Khai mạc');

    const draft = await call(page, announcements.composeAnnouncement, { conferenceId: id });
    await page.goto(`/app/announcements/${draft.id}`);
    await warning.waitFor();
    await expectUsable(page);
    await page.getByRole('link', { name: 'Xem các văn bản' }).click();
    await press(page, 'Dùng 980 triệu USD');
    await press(page, /^Lưu 1 chỉ tiêu/);
    await page.getByRole('heading', { level: 1, name: 'Năm 2021 đã lưu 2 văn bản' }).waitFor();
    const checked = page.waitForResponse(/\/api\/year-papers\?/);
    await page.goto(`/app/announcements/${draft.id}`);
    await checked;
    await expectAccessible(page);
    expect(await warning.count()).toBe(0);
  });
});

it('links a result by hand, drafts without a conference, and corrects a number from its source', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const resolution = `${PAPERS['nghi-quyet.txt']}- Diện tích rừng trồng mới: 500 ha.\n`;
    const report = `${PAPERS['ca-nam.txt']}Phủ xanh đồi trọc đạt 512 ha. Sản lượng muối đạt 8.400 tấn. Sản lượng lúa vụ hè thu đạt 3.100 tấn.\n`;
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [resolution, report].map((text, at) => ({
        name: `nam-2019-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2019')),
      })),
    );
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2018');
    await page.keyboard.press('Tab');
    await press(page, /^Lưu 3 chỉ tiêu/);
    await press(page, 'Tìm trong văn bản: Diện tích rừng trồng mới');
    await page.getByRole('dialog').getByText('512 ha', { exact: true }).first().waitFor();
    await expectUsable(page);
    await confirm(page, 'Đây là kết quả: 512 ha');
    await page.getByText('năm 2019: 512 ha').waitFor();

    await press(page, 'Soạn thông báo');
    const text = page.getByRole('textbox', { name: 'Nội dung thông báo' });
    await text.getByText('8.400 tấn').click();
    const origin = page.getByRole('complementary', { name: /^Nguồn của số/ });
    await origin.getByText('Sản lượng muối đạt 8.400 tấn').waitFor();
    expect(await page.locator('.saveline').innerText()).toBe('');
    await expectAccessible(page);
    await press(origin, 'Bỏ câu này');
    await text.getByText('8.400 tấn').waitFor({ state: 'detached' });
    await page
      .locator('.head', { hasText: 'Lịch sử' })
      .getByText(/^Đã lưu lúc/)
      .waitFor();
    const draft = page.url();

    await press(page, 'Chọn kết quả');
    await page.locator('[role=dialog] input:focus').waitFor();
    await press(page, 'Chưa nêu (2)');
    const passages = page.getByRole('dialog').locator('.passage');
    await expect.poll(() => passages.count()).toBe(2);
    await press(page, 'Ẩn đoạn nguồn');
    expect(await passages.count()).toBe(1);
    const doubtful = page.getByRole('checkbox', { name: /3\.100 tấn.*cần đối chiếu/ });
    await doubtful.press('Space');
    await text.getByText('3.100 tấn').waitFor();
    await doubtful.press('Space');
    await text.getByText('3.100 tấn').waitFor({ state: 'detached' });
    await page.getByLabel('Tìm kết quả').fill('muối');
    await page.getByLabel('Tìm kết quả').press('ArrowDown');
    await page.keyboard.press('Space');
    await text.getByText('8.400 tấn').waitFor();
    await page.keyboard.press('Space');
    await text.getByText('8.400 tấn').waitFor({ state: 'detached' });
    await confirm(page, 'Xong (3 kết quả trong bài)');
    await page.getByText(/^Đã lưu lúc/).waitFor();

    await text.getByText('870 triệu USD').click();
    await page.goto((await origin.getByRole('link').getAttribute('href')) ?? '');
    await page.getByRole('button', { name: 'Sửa: Kim ngạch xuất khẩu' }).last().click();
    await page.getByLabel('Giá trị').fill('907');
    await press(page, 'Thêm so sánh');
    await page
      .getByLabel(/^Con số/)
      .last()
      .fill('12,5');
    await expectAccessible(page);
    await confirm(page, 'Lưu');
    await page.getByText('907 triệu USD').first().waitFor();
    await page.getByRole('button', { name: 'Sửa: Kim ngạch xuất khẩu' }).last().click();
    expect(
      await page
        .getByLabel(/^Con số/)
        .last()
        .inputValue(),
    ).toBe('12,5');
    await page
      .getByRole('button', { name: /^Bỏ so sánh/ })
      .last()
      .click();
    await confirm(page, 'Lưu');
    await press(page, 'Thôi dùng: Diện tích phủ xanh đồi trọc');
    await page.getByText('đã thôi dùng', { exact: true }).waitFor();
    await expectUsable(page);

    await page.goto(draft);
    await page
      .getByRole('listitem')
      .filter({ hasText: '870 triệu USD' })
      .getByText('907 triệu USD')
      .waitFor();
    await press(page.getByRole('listitem').filter({ hasText: '512 ha' }), 'Bỏ câu này');
    await text.getByText('512 ha').waitFor({ state: 'detached' });

    await page.goto('/app/?year=2019');
    await page.getByRole('heading', { name: 'Chỉ tiêu chưa đạt' }).waitFor();
    await page.getByRole('columnheader', { name: 'Kết quả' }).waitFor();
    await page.setViewportSize({ width: 820, height: 800 });
    expect(
      await page.locator('.scroll:has(.targets)').evaluate((box) => box.scrollWidth - box.clientWidth),
    ).toBe(0);
    await page.setViewportSize({ width: 390, height: 800 });
    expect((await page.locator('.tab-bar a').first().boundingBox())?.x).toBeGreaterThan(4);
  });
});

it('warns above the draft of a later number that is not in use, and takes the answers', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const report = (day: string, text: string) => `Ngày ${day}\nBÁO CÁO\nKết quả năm 2009\n\n${text}`;
    await page.goto('/app/readings');
    await page
      .locator('input[type=file]')
      .setInputFiles(
        [
          'NGHỊ QUYẾT\nVề nhiệm vụ năm 2009\n\nĐiều 1. Các chỉ tiêu chủ yếu năm 2009\n- Tổng đàn hươu 35.000 con.\n- Giao quân đạt 100% chỉ tiêu.',
          report('5 tháng 12 năm 2009', 'Tổng đàn hươu ước đạt 35.600 con. Thanh niên nhập ngũ đủ chỉ tiêu.'),
          report(
            '20 tháng 1 năm 2010',
            'Đàn hươu vẫn đông thêm. Đếm lại cuối năm, thấy 36.420, hơn mong đợi.',
          ),
        ].map((text, at) => ({ name: `huou-${at}.txt`, mimeType: 'text/plain', buffer: Buffer.from(text) })),
      );
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2008');
    await page.keyboard.press('Tab');
    await press(page, /^Lưu 2 chỉ tiêu/);
    await press(page, 'Soạn thông báo');
    await page
      .locator('.note', { hasText: '“Tổng đàn hươu”' })
      .getByRole('link', { name: 'Xem và trả lời' })
      .click();
    await page.locator('h2:focus', { hasText: 'chưa được dùng (2)' }).waitFor();
    await expectUsable(page);

    await press(page, 'Dùng 36.420 con');
    await page.getByText('năm 2009: 36.420 con').waitFor();
    await page.getByRole('heading', { name: /chưa được dùng \(1\)/ }).waitFor();
    await press(page, 'Không phải');
    await page.locator('.overlooked').waitFor({ state: 'detached' });
    await press(page, 'Hoàn tác');
    await press(page, 'Xem các chỗ khác');
    await press(page, 'Ghi số khác: Thanh niên nhập ngũ đủ chỉ tiêu.');
    await page.locator('.candidate-form input:focus').fill('101,5');
    await expectUsable(page);
    await confirm(page, 'Lưu');
    await page.getByText('năm 2009: 101,5%').waitFor();
  });
});

it('corrects the period and place of all figures of a document, before and after saving', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const choosePeriod = async (name: string) => {
      await page.getByRole('dialog').getByLabel('Kỳ', { exact: true }).first().click();
      await page.getByRole('option', { name, exact: true }).click();
    };
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [PAPERS['nghi-quyet.txt'], PAPERS['ca-nam.txt']].map((text, at) => ({
        name: `nam-2017-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2017')),
      })),
    );
    await press(page, /^Kết quả năm 2017, sửa/);
    await choosePeriod('10 tháng năm 2017');
    const year = page.getByRole('dialog').getByLabel('Năm', { exact: true });
    await year.fill('201');
    await press(page, 'Sửa 2 số');
    await page.getByText('Năm cần có 4 chữ số').waitFor();
    await year.fill('2017');
    await expectUsable(page);
    await confirm(page, 'Sửa 2 số');
    await page.getByText('10 tháng năm 2017: 870 triệu USD').waitFor();
    await press(page, /^Lưu 2 chỉ tiêu/);
    await page.getByText('Đã lưu 2 chỉ tiêu').waitFor();

    const { papers } = await call(page, yearPapers.listYearPapers, { year: 2017 });
    await page.goto(`/app/documents/${papers[1]?.documentId}`);
    await press(page, 'Sửa: Kim ngạch xuất khẩu');
    await choosePeriod('năm 2017');
    await page.getByLabel(/^Đổi như vậy cho cả các số/).check();
    await confirm(page, 'Lưu');
    const { columns } = await call(page, yearPapers.listYearPapers, { year: 2017 });
    expect(columns.map(({ result }) => result?.period)).toEqual(['2017', '2017']);

    await page.reload();
    await press(page, 'Sửa: Kim ngạch xuất khẩu');
    await page.getByLabel('Nơi', { exact: true }).fill('tỉnh Sơn La');
    await page.getByLabel(/^Đổi như vậy cho cả các số/).check();
    await confirm(page, 'Lưu');
    await page.getByText('Số của tỉnh Sơn La').nth(1).waitFor();
  });
});

it('asks whether a figure of another name is the result of a target, and links it', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [
        `NGHỊ QUYẾT\nVề nhiệm vụ năm 2012\n\nĐiều 1. Các chỉ tiêu chủ yếu năm 2012\n- ${PROBABLE_LINK.target}`,
        `BÁO CÁO\nKết quả năm 2012\n\n${PROBABLE_LINK.report}`,
      ].map((text, at) => ({
        name: `canh-tac-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await page.getByText('có phải là kết quả của chỉ tiêu “Giá trị sản phẩm trên 1 ha').waitFor();
    await expectAccessible(page);
    await page.getByRole('button', { name: 'Đúng, gắn với chỉ tiêu' }).click();
    await page.getByRole('button', { name: 'Lưu 1 chỉ tiêu, 1 số' }).click();
    await page.getByText('Đã lưu 1 chỉ tiêu và 1 số từ 2 văn bản').waitFor();
  });
});

it('leaves out the doubtful details together, takes that back, and decides one in its document', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const details =
      'Tai nạn giao thông xảy ra 87 vụ, làm chết 41 người, bị thương 56 người.\nCử 214 đồng chí.\n';
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [PAPERS['nghi-quyet.txt'], PAPERS['ca-nam.txt'] + details].map((text, at) => ({
        name: `nam-2010-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2010')),
      })),
    );
    const heading = page.getByRole('heading', { name: /số đọc chưa chắc, chưa gắn/ });
    await heading.waitFor();
    await expectUsable(page);
    await press(page, /^Bỏ \d+ số còn lại/);
    await heading.waitFor({ state: 'detached' });
    const { width, height } = page.viewportSize()!;
    await page.setViewportSize({ width: PHONE, height });
    const toast = await page.getByRole('alert').filter({ hasText: 'Đã bỏ' }).boundingBox();
    expect(toast!.y + toast!.height).toBeLessThanOrEqual((await page.locator('.save-all').boundingBox())!.y);
    await page.setViewportSize({ width, height });
    const { total } = await call(page, yearPapers.listYearPapers, { year: 2010 });
    expect(total).toMatchObject({ targets: 2, waiting: 0 });
    await press(page, 'Hoàn tác');
    await heading.waitFor();

    const question = page.locator('.question', { hasText: '214' });
    await question.getByRole('link', { name: 'Sửa trong văn bản' }).click();
    await page.locator('[data-card]:focus-within', { hasText: '214' }).waitFor();
    await page.keyboard.press('x');
    await page.getByRole('link', { name: 'Quay lại' }).click();
    await page.getByText('Đã trả lời 1 câu').waitFor();
    expect(await question.count()).toBe(0);
  });
});

it('records the chosen adjustments of a mid-year resolution, warns of the others and declines them', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const adjustment = `Ngày 18 tháng 7 năm 2023
NGHỊ QUYẾT
Về việc điều chỉnh một số chỉ tiêu phát triển kinh tế - xã hội tỉnh An Bình năm 2023

1. Điều chỉnh giảm chỉ tiêu kim ngạch xuất khẩu từ 900 triệu USD xuống còn 850 triệu USD, do thị trường tiêu thụ thủy sản bị thu hẹp.
2. Thu ngân sách nhà nước: điều chỉnh từ 4.200 tỷ đồng lên 4.400 tỷ đồng.
`;
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [adjustment, PAPERS['nghi-quyet.txt'], PAPERS['ca-nam.txt']].map((text, at) => ({
        name: `nam-2015-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2015')),
      })),
    );
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2014');
    await page.keyboard.press('Tab');
    await press(page, /^Lưu 2 chỉ tiêu/);
    await page.getByText('từ 900 triệu USD thành 850 triệu USD').waitFor();
    await expectUsable(page);
    await page.getByRole('checkbox', { name: 'Thu ngân sách nhà nước' }).uncheck();
    await press(page, 'Ghi nhận 1 điều chỉnh');
    await page.getByText('Đã ghi nhận 1 điều chỉnh').waitFor();
    await page.getByRole('heading', { name: 'Văn bản điều chỉnh 1 chỉ tiêu' }).waitFor();

    await press(page, 'Soạn thông báo');
    await page.getByText('Văn bản nêu mức điều chỉnh của 1 chỉ tiêu').waitFor();
    const draft = await page.getByRole('textbox', { name: 'Nội dung thông báo' }).innerText();
    expect(draft).toContain('2/2');
    expect(draft).toContain('102,35% kế hoạch điều chỉnh');

    await page.goto('/app/readings/year?year=2015');
    await press(page, 'Không ghi nhận: Thu ngân sách nhà nước');
    await page.getByText('1 mức điều chỉnh không ghi nhận').click();
    expect(await page.getByRole('heading', { name: /^Văn bản điều chỉnh/ }).count()).toBe(0);
    await expectUsable(page);
    await press(page, 'Xét lại: Thu ngân sách nhà nước');
    await page.getByRole('heading', { name: 'Văn bản điều chỉnh 1 chỉ tiêu' }).waitFor();
  });
});

it('counts an item with two figures as one target, edits a part, and splits it again', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [
        `${PAPERS['nghi-quyet.txt']}- Đàn bò 52.000 con; đàn lợn 310.000 con.`,
        `${PAPERS['ca-nam.txt']}Có 2/3 chỉ tiêu đạt và vượt.`,
      ].map((text, at) => ({
        name: `nam-2003-${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text.replaceAll('2023', '2003')),
      })),
    );
    const item = page.getByRole('checkbox', { name: 'Đàn bò 52.000 con' });
    await page.getByText('nghị quyết sẽ có 3 chỉ tiêu').waitFor();
    await item.uncheck();
    await page.getByRole('button', { name: /^Lưu 4 chỉ tiêu/ }).waitFor();
    await page.getByText('văn bản nêu 3 chỉ tiêu', { exact: true }).waitFor();
    await expectUsable(page);
    await item.check();
    await press(page, /^Lưu 3 chỉ tiêu/);
    await page.getByText('Đã lưu 3 chỉ tiêu').waitFor();
    await page.getByRole('link', { name: 'Đàn lợn', exact: true }).click();
    await page.getByRole('heading', { level: 1, name: 'Đàn bò; đàn lợn' }).waitFor();

    const { resolution } = await call(page, yearPapers.listYearPapers, { year: 2003 });
    await page.goto(`/app/resolutions/${resolution?.id}/targets`);
    await page.getByRole('gridcell', { name: '310.000' }).click();
    await page.keyboard.type('305000\n');
    await page.getByRole('gridcell', { name: '305.000' }).waitFor();
    await page.goto(`/app/resolutions/${resolution?.id}`);
    await page.getByText('305.000').waitFor();
    await expectUsable(page);
    await press(page, 'Tách: Đàn bò; đàn lợn');
    await page.getByText('Gồm 2 phần').waitFor({ state: 'detached' });
    await press(page, 'Hoàn tác');
    await page.getByText('Gồm 2 phần').waitFor();
    await expect.poll(() => page.getByText('305.000').count(), { timeout: 10_000 }).toBe(1);

    await press(page, 'Gộp chỉ tiêu');
    for (const at of [0, 1]) await page.getByRole('dialog').getByRole('checkbox').nth(at).check();
    await page.getByLabel('Tên chỉ tiêu gộp').fill('Ngân sách và xuất khẩu');
    await expectUsable(page);
    await confirm(page, 'Gộp thành một');
    await page.getByRole('button', { name: 'Tách: Ngân sách và xuất khẩu' }).waitFor();
  });
});

it('names a file that is dropped twice, and reads it again only on request', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const buffer = Buffer.from('Năm 2012, sản lượng lúa đạt 820 tấn.');
    const drop = async (name: string) => {
      await page.goto('/app/readings');
      await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer });
    };
    await drop('lua.txt');
    await page.waitForURL(/readings\/.+/);
    const first = new URL(page.url()).pathname;
    await drop('ban-sao.txt');
    const link = page.getByText('Trùng với tệp đang xem lại').getByRole('link', { name: 'lua.txt' });
    expect(await link.getAttribute('href')).toBe(first);
    await expectAccessible(page);
    await press(page, /^Vẫn đọc lại/);
    await page.getByRole('link', { name: 'ban-sao.txt' }).waitFor();
  });
});
