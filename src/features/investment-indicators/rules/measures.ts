// What each measure means, and which indicators can hold it.
import { convertMeasure } from '../../../kernel/measure.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Measure } from '../contract.ts';

type Definition = { code: string; name: Words; meaning: string; isRate: boolean };

export const MEASURE_DEFINITIONS: Record<Measure, Definition> = {
  plan: {
    code: 'DTC-KH',
    name: { vi: 'Kế hoạch vốn đầu tư công', en: 'Public investment plan' },
    meaning: 'Vốn Thủ tướng giao cộng vốn địa phương giao thêm, sau điều chỉnh.',
    isRate: false,
  },
  paid: {
    code: 'DTC-GN',
    name: { vi: 'Vốn đầu tư công đã giải ngân', en: 'Public investment disbursed' },
    meaning: 'Số Kho bạc Nhà nước đã thanh toán từ kế hoạch năm, lũy kế từ đầu năm.',
    isRate: false,
  },
  rate_assigned: {
    code: 'DTC-TL-TTG',
    name: {
      vi: 'Tỷ lệ giải ngân so với kế hoạch Thủ tướng giao',
      en: "Disbursement rate by the Prime Minister's plan",
    },
    meaning: 'Tổng số đã giải ngân chia cho tổng kế hoạch Thủ tướng giao.',
    isRate: true,
  },
  rate_local: {
    code: 'DTC-TL-DP',
    name: {
      vi: 'Tỷ lệ giải ngân so với kế hoạch địa phương triển khai',
      en: 'Disbursement rate by the local plan',
    },
    meaning: 'Tổng số đã giải ngân chia cho tổng kế hoạch địa phương triển khai.',
    isRate: true,
  },
};

export const feedOf = (measure: Measure): string => `investment.${measure}`;

/** The unit in which a measure is computed. */
export const unitOf = (measure: Measure): string =>
  MEASURE_DEFINITIONS[measure].isRate ? '%' : 'triệu đồng';

type Candidate = {
  code: string;
  unit: string;
  priceBasis: string;
  formula: string | null;
  numeratorIndicatorId: string | null;
  growthOf: object | null;
  feed?: string | undefined;
};

/** Null when the indicator can hold the measure. */
export const checkIndicator = (measure: Measure, indicator: Candidate): Words | null => {
  const { code, unit } = indicator;
  if (indicator.feed && indicator.feed !== feedOf(measure))
    return {
      vi: `Chỉ tiêu ${code} đang nhận một số liệu khác; hãy ngắt kết nối đó trước`,
      en: `The indicator ${code} already receives another measure; disconnect that first`,
    };
  if (convertMeasure('1', unitOf(measure), unit) === null || /\/\s*\p{L}*\s*(người|dân|khẩu)/iu.test(unit))
    return MEASURE_DEFINITIONS[measure].isRate
      ? {
          vi: `Chỉ tiêu ${code} tính bằng “${unit}”; hãy chọn chỉ tiêu tính bằng %`,
          en: `The indicator ${code} is measured in “${unit}”; choose one in %`,
        }
      : {
          vi: `Chỉ tiêu ${code} tính bằng “${unit}”; hãy chọn chỉ tiêu tính bằng đồng, triệu đồng hoặc tỷ đồng`,
          en: `The indicator ${code} is measured in “${unit}”; choose one in đồng, million or billion đồng`,
        };
  if (indicator.formula || indicator.numeratorIndicatorId || indicator.growthOf)
    return {
      vi: `Chỉ tiêu ${code} được tính từ chỉ tiêu khác; hãy chọn chỉ tiêu không có công thức`,
      en: `The indicator ${code} is computed from other indicators; choose one without a formula`,
    };
  if (indicator.priceBasis.startsWith('constant'))
    return {
      vi: `Chỉ tiêu ${code} tính theo giá so sánh, còn vốn đầu tư tính theo giá hiện hành`,
      en: `The indicator ${code} is at constant prices, but capital is at current prices`,
    };
  return null;
};
