/** "34,80 %" → "34.80". Trailing zeros stay, because they state the precision; the server rejects what is no number. */
export const readPercent = (typed: string): string => typed.replace(/[\s%]/g, '').replace(',', '.');
