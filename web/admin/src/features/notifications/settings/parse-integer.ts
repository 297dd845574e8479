/** Parses integers with any locale's digit grouping. */

const PLAIN = /^\d+$/;
const THOUSANDS = /^[1-9]\d{0,2}([.,'’\s])\d{3}(\1\d{3})*$/;
/** Indian grouping: 1,00,000. */
const LAKHS = /^[1-9]\d?(,\d\d)+,\d{3}$/;

/** Returns `NaN` for non-integers, such as "1.5". */
export function parseInteger(input: string): number {
  const text = input.trim();
  const isInteger = [PLAIN, THOUSANDS, LAKHS].some((pattern) => pattern.test(text));
  return isInteger ? Number(text.replaceAll(/\D/g, "")) : Number.NaN;
}
