/** The words before what a figure leaves out, as a pattern: "[không kể] tiền sử dụng đất". */
export const EXCLUDING = '(?:(?:không|chưa) (?:kể|tính|(?:bao )?gồm)|(?:đã |sau khi )?(?:loại )?trừ)';

/** A province can set a poverty line above the national one. */
export const LOCAL_POVERTY_LINE =
  'theo (?:chuẩn|tiêu chí)(?: nghèo| đa chiều| riêng)*(?: của)? (?:tỉnh|[Tt]hành phố|địa phương)';
