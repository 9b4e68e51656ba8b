// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, MenuPages, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  task: {
    name: { vi: 'nhiệm vụ', en: 'task' },
    plural: { vi: 'Nhiệm vụ', en: 'Tasks' },
    read: 'tasks.read',
    page: '/tasks/:id',
    isSearchable: true,
    shownIn: [
      '/api/key-projects',
      '/api/tasks',
      '/api/task-drafts',
      '/api/follow-up',
      '/api/minutes',
      '/api/work',
      '/api/overview',
      '/api/inbox',
      '/api/late-units',
      '/api/coming',
      '/api/notices',
      '/api/gradings',
      '/api/decisions',
      '/api/obstacles',
      '/api/steering',
    ],
    hasReaders: true,
    isApartFromFigures: true,
    webhookTopic: 'tasks',
  },
} as const satisfies RecordKinds;

export const menu = [
  {
    page: '/tasks',
    name: { vi: 'Nhiệm vụ', en: 'Tasks' },
    right: 'tasks.read',
    group: 'direction',
    position: 1,
  },
] as const satisfies MenuPages;

export const notices = {
  task_assigned: { vi: 'Nhiệm vụ mới giao', en: 'New tasks' },
  task_decided: { vi: 'Kết quả xử lý nhiệm vụ', en: 'Decisions on tasks' },
  task_due: { vi: 'Nhiệm vụ đến hạn', en: 'Tasks that are due' },
} as const satisfies NoticeWords;

export const events = {
  'tasks.assign': { vi: 'giao nhiệm vụ {code}[: {title}]', en: 'assigned the task {code}[: {title}]' },
  'tasks.remind': { vi: 'nhắc nhiệm vụ {code}[: {note}]', en: 'reminded of the task {code}[: {note}]' },
  'tasks.renew_feed': {
    vi: 'lấy địa chỉ lịch nhiệm vụ mới',
    en: 'took a new address for their task calendar',
  },
  'tasks.end_feed': { vi: 'ngừng địa chỉ lịch nhiệm vụ', en: 'ended the address of their task calendar' },
  'tasks.set_rules': { vi: 'đặt quy định giao nhiệm vụ', en: 'set the rules of assigning tasks' },
  'tasks.change': { vi: 'sửa nhiệm vụ {code}[: {title}]', en: 'changed the task {code}[: {title}]' },
  'tasks.accept': { vi: 'nhận nhiệm vụ {code}', en: 'accepted the task {code}' },
  'tasks.refuse': { vi: 'từ chối nhiệm vụ {code}[: {note}]', en: 'refused the task {code}[: {note}]' },
  'tasks.report': {
    vi: 'báo cáo nhiệm vụ {code}[ ({percent}%)]',
    en: 'reported on the task {code}[ ({percent}%)]',
  },
  'tasks.submit': {
    vi: 'trình kết quả nhiệm vụ {code}[: {note}]',
    en: 'submitted the result of the task {code}[: {note}]',
  },
  'tasks.ask_extension': {
    vi: 'xin gia hạn nhiệm vụ {code}[ đến {deadline}]',
    en: 'asked for more time for the task {code}[ until {deadline}]',
  },
  'tasks.verify': { vi: 'xác nhận hoàn thành nhiệm vụ {code}', en: 'verified the task {code}' },
  'tasks.return': {
    vi: 'trả lại kết quả nhiệm vụ {code}[: {note}]',
    en: 'returned the result of the task {code}[: {note}]',
  },
  'tasks.assign_again': { vi: 'giao lại nhiệm vụ {code}', en: 'assigned the task {code} again' },
  'tasks.pause': { vi: 'tạm dừng nhiệm vụ {code}[: {note}]', en: 'paused the task {code}[: {note}]' },
  'tasks.resume': { vi: 'tiếp tục nhiệm vụ {code}', en: 'resumed the task {code}' },
  'tasks.cancel': { vi: 'hủy nhiệm vụ {code}[: {note}]', en: 'cancelled the task {code}[: {note}]' },
  'tasks.grant_extension': {
    vi: 'gia hạn nhiệm vụ {code}[ đến {deadline}]',
    en: 'gave more time for the task {code}[ until {deadline}]',
  },
  'tasks.deny_extension': {
    vi: 'không gia hạn nhiệm vụ {code}[: {note}]',
    en: 'gave no more time for the task {code}[: {note}]',
  },
  'tasks.take_back_extension': {
    vi: 'thu hồi quyết định về việc xin gia hạn nhiệm vụ {code}[ đến {deadline}]',
    en: 'took back their answer to the request for more time for the task {code}[ until {deadline}]',
  },
  'tasks.remove_file': {
    vi: 'bỏ tệp[ {fileName}] khỏi nhiệm vụ {code}',
    en: 'removed a file[, {fileName},] from the task {code}',
  },
  'tasks.add_file': {
    vi: 'đính kèm tệp[ {fileName}] vào nhiệm vụ {code}',
    en: 'attached a file[, {fileName},] to the task {code}',
  },
} as const satisfies EventWords;
