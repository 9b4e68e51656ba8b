import { defineWords } from '../../i18n.ts';

export const words = defineWords('discipline', {
  vi: {
    periods: 'Loại kỳ',
    allPeriods: 'Mọi kỳ',
    kind_month: 'Tháng',
    kind_quarter: 'Quý',
    kind_half: '6 tháng',
    kind_cumulative: 'Lũy kế (9 tháng)',
    kind_year: 'Năm',
    kind_span: 'Giai đoạn',
    noneFound: 'Không có đơn vị nào phù hợp',
    noneFoundWhy: 'Thử tên ngắn hơn hoặc bỏ điều kiện lọc.',
    remissOf:
      '{{remiss, number}} trong {{total, number}} đơn vị có báo cáo chưa gửi, trễ hoặc bị trả lại; đơn vị thiếu nhiều nhất đứng đầu.',
    noneRemiss: 'Cả {{total, number}} đơn vị đều gửi đúng hạn, không báo cáo nào bị trả lại.',
    showAll: 'Xem cả {{count, number}} đơn vị',
    someOf: '{{shown, number}} đơn vị đầu trong {{total, number}} đơn vị',
  },
  en: {
    periods: 'Kind of period',
    allPeriods: 'Every period',
    kind_month: 'Months',
    kind_quarter: 'Quarters',
    kind_half: 'Half-years',
    kind_cumulative: 'Cumulative (9 months)',
    kind_year: 'Year',
    kind_span: 'Multi-year periods',
    noneFound: 'No unit matches',
    noneFoundWhy: 'Try a shorter name or clear the filter.',
    remissOf:
      '{{remiss, number}} of {{total, number}} units have a report that is missing, late or returned; the unit with the most missing reports comes first.',
    noneRemiss: 'All {{total, number}} units reported on time and no report was returned.',
    showAll: 'Show all {{count, number}} units',
    showAll_one: 'Show {{count, number}} unit',
    someOf: 'The first {{shown, number}} of {{total, number}} units',
  },
});
