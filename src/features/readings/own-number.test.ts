import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { commit, open, startReading } from '../../../test/harness/reading.ts';

const { newWorld } = await openSharedApp();

const REPORT = `ỦY BAN NHÂN DÂN TỈNH BẾN TRE
CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Độc lập - Tự do - Hạnh phúc
Số: 07/BC-UBND
Bến Tre, ngày 14 tháng 12 năm 2021
BÁO CÁO
Kết quả nuôi trồng thủy sản năm 2021
Thực hiện Kế hoạch số 33/KH-UBND, sản lượng tôm nuôi đạt 700 tấn.`;

const save = async (text: string) => {
  const world = await newWorld();
  const id = await startReading(world, text);
  const { facts, header } = await open(world, id);
  const { type, symbol, issuedOn, title } = header;
  return {
    cited: facts.flatMap((fact) => (fact.kind === 'document' ? [fact.symbol] : [])),
    ...must(await commit(world, id, { document: { type, symbol, issuedOn, title } })),
  };
};

it('does not read the number in the header as a citation', async () => {
  expect(await save(REPORT)).toMatchObject({ cited: ['33/KH-UBND'], missingDocuments: ['33/KH-UBND'] });
});

it('does not report a document as missing where its annex names it', async () => {
  const { missingDocuments } = await save(`${REPORT}\nPHỤ LỤC\n(Kèm theo Báo cáo số 07/BC-UBND)`);
  expect(missingDocuments).toEqual(['33/KH-UBND']);
});
