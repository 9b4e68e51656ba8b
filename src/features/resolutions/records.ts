// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, MenuPages, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  resolution: {
    name: { vi: 'nghị quyết', en: 'resolution' },
    plural: { vi: 'Nghị quyết', en: 'Resolutions' },
    read: 'resolutions.read',
    page: '/resolutions/:id',
    isSearchable: true,
    shownIn: [
      '/api/resolutions',
      '/api/overview',
      '/api/targets',
      '/api/unit-scorecard',
      '/api/approvals',
      '/api/decisions',
      '/api/year-papers',
    ],
    webhookTopic: 'resolutions',
  },
  target: {
    name: { vi: 'chỉ tiêu', en: 'target' },
    plural: { vi: 'Chỉ tiêu', en: 'Targets' },
    read: 'resolutions.read',
    page: '/targets/:id',
    shownIn: ['/api/resolutions', '/api/overview', '/api/targets', '/api/unit-scorecard', '/api/insights'],
  },
} as const satisfies RecordKinds;

export const menu = [
  {
    page: '/resolutions',
    name: { vi: 'Nghị quyết', en: 'Resolutions' },
    right: 'resolutions.read',
    group: 'resolutions',
    position: 1,
  },
] as const satisfies MenuPages;

export const events = {
  'resolutions.create': { vi: 'soạn nghị quyết {title}', en: 'drafted the resolution {title}' },
  'resolutions.update': {
    vi: 'sửa dự thảo nghị quyết[ {title}]',
    en: 'changed the draft resolution[ {title}]',
  },
  'resolutions.delete': { vi: 'bỏ dự thảo nghị quyết {title}', en: 'removed the draft resolution {title}' },
  'resolutions.adopt': {
    vi: 'thông qua nghị quyết {title}[ ngày {adoptedOn}][, {approvedBy} duyệt][, lãnh đạo duyệt trước: {isApproved}]',
    en: 'adopted the resolution {title}[ on {adoptedOn}][, approved by {approvedBy}][, approved by a leader: {isApproved}]',
  },
  'resolutions.reopen': {
    vi: 'hủy ghi nhận thông qua nghị quyết {title}: {reason}',
    en: 'withdrew the adoption of the resolution {title}: {reason}',
  },
  'resolutions.amend': {
    vi: 'soạn bản sửa đổi nghị quyết {title}',
    en: 'began to amend the resolution {title}',
  },
  'resolutions.order_targets': {
    vi: 'sắp lại thứ tự chỉ tiêu của nghị quyết',
    en: 'reordered the targets of a resolution',
  },
} as const satisfies EventWords;
