/** Parses integers with any locale's digit grouping. */

const PLAIN = /^\d+$/;
const THOUSANDS = /^[1-9]\d{0,2}([.,'’\s])\d{3}(\1\d{3})*$/;
/** Indian grouping: 1,00,000. */
const LAKHS = /^[1-9]\d?(,\d\d)+,\d{3}$/;

/** Returns `NaN` for non-integers, such as "1.5". */
export function wholeNumber(typed: string): number {
  const text = typed.trim();
  const isWhole = [PLAIN, THOUSANDS, LAKHS].some((form) => form.test(text));
  return isWhole ? Number(text.replaceAll(/\D/g, "")) : Number.NaN;
}
