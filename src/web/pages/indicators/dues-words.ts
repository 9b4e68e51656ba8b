import { defineWords } from '../../i18n.ts';

export const duesWords = defineWords('dues', {
  vi: {
    title: 'Hạn báo cáo',
    under:
      'Số liệu nào, của đơn vị nào, phải có vào ngày nào; quá hạn tính theo ngày làm việc và ngày nghỉ lễ.',
    generateWhy:
      'Lập hạn cho mọi chỉ tiêu có quy tắc hạn, cho mọi đơn vị phải báo cáo. Xem trước rồi mới ghi.',
    count: 'Xem trước hạn {{period}}',
    counted: 'Thêm {{added}} hạn, đổi ngày {{moved}} hạn, {{unchanged}} hạn giữ nguyên.',
    onDay: '{{day}}: {{count}} số liệu ({{indicators}} chỉ tiêu, {{units}} đơn vị)',
    make: 'Lập hạn báo cáo',
    made: 'Đã thêm {{added}} hạn, đổi {{moved}} hạn',
    nothing: 'Chưa có hạn báo cáo {{period}}',
    nothingWhy: 'Đặt quy tắc hạn ở từng chỉ tiêu, rồi lập hạn cho kỳ này.',
    dueOn: 'Hạn',
    state: 'Tình trạng',
    state_reported: 'đã có',
    state_reported_late: 'đã có, trễ',
    state_missing: 'quá hạn',
    state_not_due_yet: 'chưa đến hạn',
    late: '{{count}} ngày',
  },
  en: {
    title: 'Reporting deadlines',
    under:
      'Which figures each unit must report by which date; working days and public holidays are taken into account.',
    generateWhy:
      'Creates deadlines for all indicators with a deadline rule and all units that must report. You see a preview first.',
    count: 'Preview deadlines for {{period}}',
    counted: '{{added}} new, {{moved}} with a new date, {{unchanged}} unchanged.',
    onDay: '{{day}}: {{count}} figures ({{indicators}} indicators, {{units}} units)',
    onDay_one: '{{day}}: {{count}} figure ({{indicators}} indicators, {{units}} units)',
    make: 'Create deadlines',
    made: '{{added}} deadlines added, {{moved}} changed',
    nothing: 'No deadlines for {{period}} yet',
    nothingWhy: 'Set deadline rules for the indicators, then create the deadlines of this period.',
    dueOn: 'Deadline',
    state: 'State',
    state_reported: 'reported',
    state_reported_late: 'reported late',
    state_missing: 'overdue',
    state_not_due_yet: 'not due yet',
    late: '{{count}} days',
    late_one: '{{count}} day',
  },
});
