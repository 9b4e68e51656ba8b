// Capital tables as offices make them, and calls to import them. Cells are separated by semicolons.
import { listCapitalLines } from '../../src/features/capital-plans/index.ts';
import { contract, type Preview } from '../../src/features/capital-sheets/contract.ts';
import { bodyOf } from './investment.ts';
import type { Who, World } from './world.ts';

/** An annex of a People's Council resolution: sources and sectors as headings, a header of three rows. */
export const PLAN_ANNEX = `ỦY BAN NHÂN DÂN TỈNH
KẾ HOẠCH VỐN ĐẦU TƯ CÔNG NĂM 2023
(Kèm theo Quyết định số 2890/QĐ-UBND ngày 12/12/2022)
;;;;;;;Đơn vị tính: Triệu đồng
STT;Danh mục dự án;Chủ đầu tư;Thời gian KC-HT;Quyết định đầu tư;;Kế hoạch trung hạn 2021-2025;Kế hoạch năm 2023;;Ghi chú
;;;;Số, ngày;TMĐT;;Tổng số;Trong đó: thu hồi ứng trước;
1;2;3;4;5;6;7;8;9;10
;TỔNG SỐ;;;;1.315.000;800.000;236.500,5;5.000;
A;NGÂN SÁCH TRUNG ƯƠNG;;;;1.150.000;660.000;190.000;5.000;
I;Giao thông;;;;1.150.000;660.000;190.000;5.000;
a;Dự án chuyển tiếp;;;;850.000;500.000;150.000;5.000;
1;Đường gom cầu Hàm Luông;Sở Tài chính;2020-2024;112/QĐ-UBND;850.000;500.000;150.000;5.000;
b;Dự án khởi công mới;;;;300.000;160.000;40.000;;
1;Cầu Ba Lai 6;UBND huyện Ba Tri;2023-2026;87/QĐ-UBND;300.000;160.000;40.000;;
B;NGÂN SÁCH ĐỊA PHƯƠNG;;;;165.000;140.000;46.500,5;;
I;Nguồn xổ số kiến thiết;;;;120.000;100.000;34.500,5;;
1;Trường THPT Phan Liêm;UBND huyện Ba Tri;2021-2023;301/QĐ-UBND;75.000;60.000;22.000;;
2;Trạm y tế xã Bảo Thạnh;UBND huyện Ba Tri;2022-2024;415/QĐ-UBND;45.000;40.000;12.500,5;;
;Trong đó: thiết bị;;;;;;2.000;;
II;Nguồn thu tiền sử dụng đất;;;;45.000;40.000;12.000;;
1;Cống Châu Bình;Sở Công Thương;2022-2025;96/QĐ-UBND;45.000;40.000;12.000;;
;;;;;;Bến Tre, ngày 12 tháng 12 năm 2022
;Người lập biểu;;;;;GIÁM ĐỐC
;Lê Thị Hoa;;;;;Nguyễn Văn Minh
`;

type SheetFile = string | Uint8Array | { name: string; bytes: Uint8Array };
const toFile = (file: SheetFile) =>
  typeof file === 'string'
    ? { name: 'von.csv', bytes: file }
    : 'name' in file
      ? file
      : { name: 'von.xlsx', bytes: file };

export const previewSheet = async (
  world: World,
  file: SheetFile,
  choices = {},
  who: Who = 'nga',
): Promise<Preview> =>
  bodyOf(
    await world.upload(who, contract.previewCapitalSheet, toFile(file), { choices: JSON.stringify(choices) }),
  );

export const importSheet = async (world: World, file: SheetFile, choices = {}, who: Who = 'nga') =>
  bodyOf(
    await world.upload(who, contract.importCapitalSheet, toFile(file), { choices: JSON.stringify(choices) }),
  );

/** "Cầu Ba Lai 6: central 40000 paid 100", sorted. */
export const describeLines = async (world: World, year = 2023): Promise<string[]> =>
  (await world.run(null, (ctx) => listCapitalLines(ctx, { year })))
    .map(({ projectName, source, kind, programme, planned, paid }) =>
      [
        `${projectName}:`,
        source,
        kind !== 'current' && kind,
        programme,
        Number(planned),
        Number(paid) > 0 && `paid ${Number(paid)}`,
      ]
        .filter((part) => part || part === 0)
        .join(' '),
    )
    .sort();
