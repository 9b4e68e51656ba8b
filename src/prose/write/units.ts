// The position of a unit after its number.

/** "%" and "‰" are set close; every other unit after a space. */
export const unitAfter = (unit: string | undefined): string =>
  unit === undefined || unit === '' ? '' : /^[%‰]/.test(unit) ? unit : ` ${unit}`;
