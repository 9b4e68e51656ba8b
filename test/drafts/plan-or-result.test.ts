// Figures that would make a target look better than the documents say.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Announcement } from '../../src/features/announcements/contract.ts';
import { plainText } from '../../src/features/announcements/rules.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, must, readIn } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu:
- Thu nội địa: 6.240 tỷ đồng;
- Kim ngạch xuất khẩu hàng hóa (không tính tạm nhập, tái xuất): 900 triệu USD;
- Trồng rừng: 500 ha.`;

const report = (day: string, text: string) => `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;

describe('the draft', () => {
  let draft: Announcement;
  beforeAll(async () => {
    const world = await newWorld();
    const { resolutionId } = await readIn(world, 'nghi-quyet.txt', RESOLUTION, true);
    must(
      await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }),
    );
    await readIn(
      world,
      'thang-12.txt',
      report(
        '5 tháng 12 năm 2024',
        `Thu nội địa đạt 6.240 tỷ đồng. Kim ngạch xuất khẩu ước 1.160 triệu USD.
Chỉ tiêu trồng rừng là 500 ha, kết quả trồng được 400 ha.
Còn 1/3 chỉ tiêu chưa đạt. Có 2/3 chỉ tiêu đạt và vượt.`,
      ),
    );
    await readIn(
      world,
      'thang-1.txt',
      report(
        '5 tháng 1 năm 2025',
        'Kim ngạch xuất khẩu hàng hóa (không tính tạm nhập, tái xuất) đạt 1.235 triệu USD.',
      ),
    );
    draft = await composeDraft(world);
  });

  it('does not call exactly 80% of a plan more than 80%', () => {
    expect(plainText(draft.content)).toContain('đạt từ 80%');
    expect(plainText(draft.content)).not.toContain('trên 80%');
  });

  it('states the counts of a document from the best band down', () =>
    expect(plainText(draft.content)).toContain('2/3 chỉ tiêu đạt và vượt; 1/3 chỉ tiêu chưa đạt'));

  it('leaves out a total that is below its own part', () => {
    expect(plainText(draft.content)).toContain('1.235 triệu USD');
    expect(plainText(draft.content)).not.toContain('1.160');
  });

  it('asks about an amount that is exactly its plan', () => {
    const prompts = draft.content.sections.flatMap(({ blocks }) =>
      blocks.flatMap((block) =>
        block.kind === 'todo' && block.prompt.includes('trùng') ? block.prompt : [],
      ),
    );
    expect(prompts).toEqual([expect.stringContaining('Thu nội địa')]);
  });
});
