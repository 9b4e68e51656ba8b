import { defineWords } from '../i18n.ts';

export const navWords = defineWords('nav', {
  vi: {
    mainMenu: 'Trình đơn chính',
    quickMenu: 'Trang thường dùng',
    more: 'Mục khác',
    waiting: '{{count}} việc chờ xử lý',
  },
  en: {
    mainMenu: 'Main menu',
    quickMenu: 'Frequent pages',
    more: 'More pages',
    waiting: '{{count}} items to process',
    waiting_one: '{{count}} item to process',
  },
});
