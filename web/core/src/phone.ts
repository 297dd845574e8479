/** The one format for phone numbers on screen. */
import { businessCountry } from "./time/locale.ts";

const NORTH_AMERICAN = [/^\+1(\d{3})(\d{3})(\d{4})$/, "($1) $2-$3"] as const;
const NATIONAL_FORMATS: Record<string, readonly [RegExp, string]> = {
  US: NORTH_AMERICAN,
  CA: NORTH_AMERICAN,
  GB: [/^\+44(7\d{3})(\d{6})$/, "0$1 $2"],
  IE: [/^\+353(8\d)(\d{3})(\d{4})$/, "0$1 $2 $3"],
  AU: [/^\+61(4\d{2})(\d{3})(\d{3})$/, "0$1 $2 $3"],
};

/** Domestic numbers use the national format. Anything unrecognized, such as an extension, stays as typed. */
export function formatPhone(text: string, country: string | null | undefined = businessCountry()): string {
  const national = NATIONAL_FORMATS[country ?? ""];
  let number = text.replace(/[\s().-]/g, "");
  if (national === NORTH_AMERICAN) {
    number = number.replace(/^1?([2-9]\d{9})$/, "+1$1");
  }
  if (national?.[0].test(number)) {
    return number.replace(...national);
  }
  const [northAmerican] = NORTH_AMERICAN;
  return northAmerican.test(number) ? number.replace(northAmerican, "+1 $1 $2 $3") : text;
}
