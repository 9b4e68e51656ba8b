import { defineWords } from '../../i18n.ts';

export const words = defineWords('versions', {
  vi: {
    over: 'Số văn bản đã có trong sổ',
    ask: 'Số {{symbol}} đã có trong sổ. Tệp “{{file}}” là bản mới hay phụ lục của văn bản đó?',
    label: 'Tệp này là',
    saved: 'Đã lưu:',
    version: 'Bản mới, thay bản đã lưu',
    annex: 'Phụ lục của văn bản đã lưu',
    why: 'Bản mới: mọi số đã lưu của văn bản, kể cả số của phụ lục và số thêm hay sửa bằng tay, sẽ thôi dùng và có thể dùng lại. Phụ lục: các số đã lưu được giữ nguyên.',
    other: 'Là văn bản khác: sửa số khi lưu riêng',
    unanswered: 'Hãy chọn bản mới hay phụ lục',
    savedMark: 'đã lưu',
  },
  en: {
    over: 'The number is in the register',
    ask: '{{symbol}} is already in the register. Is the file “{{file}}” a new version of it, or an annex?',
    label: 'This file is',
    saved: 'Saved:',
    version: 'A new version that replaces the saved one',
    annex: 'An annex of the saved document',
    why: 'New version: all saved figures of the document, including those of annexes and those added or corrected by hand, are withdrawn and can be restored. Annex: the saved figures stay in use.',
    other: 'Another document: correct its number when saving it alone',
    unanswered: 'Choose a new version or an annex',
    savedMark: 'saved',
  },
});
