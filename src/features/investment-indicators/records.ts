import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

/** A connection is a property of its indicator. */
export const records = {} as const satisfies RecordKinds;

export const notices = {
  investment_indicator: {
    vi: 'Số liệu đầu tư công chưa ghi được vào chỉ tiêu',
    en: 'Investment figures not written to their indicators',
  },
} as const satisfies NoticeWords;

export const events = {
  'indicators.connect_investment': {
    vi: 'nối chỉ tiêu {nameVi} với số liệu đầu tư công',
    en: 'connected the indicator {nameVi} to the public investment figures',
  },
  'indicators.disconnect_investment': {
    vi: 'ngắt chỉ tiêu {nameVi} khỏi số liệu đầu tư công',
    en: 'disconnected the indicator {nameVi} from the public investment figures',
  },
} as const satisfies EventWords;
