import { defineWords } from '../../i18n.ts';

export const workbookWords = defineWords('catalogue-workbook', {
  vi: {
    title: 'Danh mục chỉ tiêu bằng Excel',
    why: 'Tệp có các trang: chỉ tiêu, kiểm tra, phân tổ, chia theo, chỉ số tổng hợp và thành phần. Sửa rồi đưa vào lại; cột hoặc trang bỏ đi thì giữ như cũ.',
    download: 'Tải danh mục .xlsx',
    upload: 'Nhập danh mục',
    checked: '{{added}} mới, {{changed}} có sửa, {{unchanged}} không đổi, {{bad}} ô sai. Chưa ghi gì.',
    written: 'Đã ghi: {{added}} mới, {{changed}} có sửa.',
    writeAll: 'Ghi {{count}} thay đổi',
    writeGood: 'Ghi {{count}} dòng đúng, bỏ dòng sai',
    bad: 'Các ô sai',
    sheet: 'Trang',
    cell: 'Ô',
    reason: 'Vì sao',
  },
  en: {
    title: 'The catalogue in Excel',
    why: 'The file has sheets for indicators, checks, dimensions, breakdowns, composite indices and components. Edit it and import it again; columns or sheets you leave out stay unchanged.',
    download: 'Download the catalogue .xlsx',
    upload: 'Import the catalogue',
    checked:
      '{{added}} new, {{changed}} changed, {{unchanged}} unchanged, {{bad}} invalid cells. Nothing is saved yet.',
    written: 'Saved: {{added}} new, {{changed}} changed.',
    writeAll: 'Save {{count}} changes',
    writeAll_one: 'Save {{count}} change',
    writeGood: 'Save {{count}} valid rows, skip the others',
    writeGood_one: 'Save {{count}} valid row, skip the others',
    bad: 'Invalid cells',
    sheet: 'Sheet',
    cell: 'Cell',
    reason: 'Why',
  },
});
