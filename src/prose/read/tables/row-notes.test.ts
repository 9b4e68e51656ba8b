import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const read = (columns: string, row: string): string[] =>
  readFacts(`Kết quả năm 2031\nChỉ tiêu\tĐVT\t${columns}\tGhi chú\n${row}`).measures.map(
    ({ indicator, value, kind, period }) => `${indicator} ${value} ${kind} ${period}`,
  );

const withNote = (note: string): string[] =>
  read('Kế hoạch 2031\tThực hiện 2031', `Thu ngân sách\ttỷ đồng\t500\t430\t${note}`);

test.each([
  ['Số liệu đến 30/9', 'Thu ngân sách 430 actual 2031-9M'],
  ['9T/2031', 'Thu ngân sách 430 actual 2031-9M'],
  ['9 tháng', 'Thu ngân sách 430 actual 2031-9M'],
  ['Lũy kế 10 tháng', 'Thu ngân sách 430 actual 2031-10M'],
  ['Tính đến hết quý III.', 'Thu ngân sách 430 actual 2031-9M'],
  ['Chưa đạt (số liệu đến ngày 31/10/2031)', 'Thu ngân sách 430 actual 2031-10M'],
  ['Ước', 'Thu ngân sách 430 estimate 2031'],
  ['Không tính tiền đất', 'Thu ngân sách (trừ tiền đất) 430 actual 2031'],
  ['Khu vực nông thôn', 'Thu ngân sách khu vực nông thôn 430 actual 2031'],
])('the note “%s” gives “%s”', (note, measure) => expect(withNote(note)).toEqual([measure]));

test.each([
  'Đến 31/12/2031',
  'Đến năm 2035',
  'Quý IV',
  'Thực hiện quý IV',
  'Chưa có số liệu năm 2030',
  'Số liệu tính đến 31/1/2032',
  'Cấp huyện',
  'Không đạt',
])('the note “%s” changes nothing', (note) =>
  expect(withNote(note)).toEqual(['Thu ngân sách 430 actual 2031']),
);

test.each([
  'Tỷ lệ hộ nghèo\t%\t4\t4,6\tChưa rà soát, lấy số liệu năm 2030',
  'Tỷ lệ hộ nghèo (số liệu năm 2030)\t%\t4\t4,6\t',
  'Tỷ lệ hộ nghèo\t%\t4\t4,6 (số liệu năm 2030)\t',
])('last year’s figure leaves the plan without a result: “%s”', (row) =>
  expect(read('Kế hoạch 2031\tThực hiện 2031', row)).toEqual([
    'Tỷ lệ hộ nghèo 4.6 actual 2030',
    'Tỷ lệ hộ nghèo 4 target 2031',
  ]),
);

test('a note dates the latest result only', () =>
  expect(read('Thực hiện 2030\tThực hiện 2031', 'Thu ngân sách\ttỷ đồng\t480\t430\tSố liệu 9 tháng')).toEqual(
    ['Thu ngân sách 480 actual 2030', 'Thu ngân sách 430 actual 2031-9M'],
  ));

test('a note beside two results of the year dates neither', () =>
  expect(read('Thực hiện 9 tháng\tƯớc cả năm', 'Thu ngân sách\ttỷ đồng\t380\t510\tSố liệu đến 30/9')).toEqual(
    ['Thu ngân sách 380 actual 2031-9M', 'Thu ngân sách 510 estimate 2031'],
  ));

test.each([
  'Thu ngân sách (*)\ttỷ đồng\t500\t430\t\nChi ngân sách\ttỷ đồng\t600\t610\t\n(*) Số liệu đến 30/9.',
  'Thu ngân sách\ttỷ đồng\t500\t430*\t\nChi ngân sách\ttỷ đồng\t600\t610\t\nGhi chú: * Số liệu 9 tháng',
  'Thu ngân sách\ttỷ đồng\t500\t430\t(2)\nChi ngân sách\ttỷ đồng\t600\t610\t\nGhi chú: (1) Số ước; (2) Lũy kế 9 tháng',
  'Thu ngân sách**\ttỷ đồng\t500\t430\t\nChi ngân sách\ttỷ đồng\t600\t610\t\n(**) Số liệu 9 tháng\t\t\t\t',
])('a marked note below the table dates its own row: %j', (rows) =>
  expect(read('Kế hoạch 2031\tThực hiện 2031', rows)).toEqual([
    'Thu ngân sách 430 actual 2031-9M',
    'Chi ngân sách 610 actual 2031',
  ]),
);

test.each([
  ['Điều chỉnh còn 420 tỷ đồng', 1],
  ['Điều chỉnh tại Nghị quyết số 12', 0],
])('an adjusted plan in the note “%s” is reported %i times', (note, count) => {
  const { findings } = readFacts(
    `Kết quả năm 2031\nChỉ tiêu\tĐVT\tKế hoạch\tThực hiện\tGhi chú\nThu ngân sách\ttỷ đồng\t500\t430\t${note}`,
  );
  expect(findings.filter(({ message }) => message.includes(note))).toHaveLength(count);
});
