/** Country names and detection, using the browser's Intl data. */
export interface Country {
  /** ISO 3166 two-letter code. */
  id: string;
  name: string;
}

/** Named regions that have no phone numbers. */
const EXCLUDED_REGIONS = new Set(["EU", "EZ", "UN", "QO", "XA", "XB", "ZZ"]);
const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];

export function listCountries(): readonly Country[] {
  const names = new Intl.DisplayNames("en", { type: "region", fallback: "none" });
  return LETTERS.flatMap((first) => LETTERS.map((second) => first + second))
    .filter((id) => !EXCLUDED_REGIONS.has(id) && isCanonical(id))
    .map((id) => ({ id, name: names.of(id) ?? "" }))
    .filter(({ name }) => name !== "")
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Filters out aliases, such as `UK` for `GB` and `DD` for `DE`. */
function isCanonical(id: string): boolean {
  return new Intl.Locale(`und-${id}`).region === id;
}

/** Finds the country for a time zone, using `languages` to break ties. Returns `null` if unknown. */
export function guessCountry(timeZone: string, languages: readonly string[]): string | null {
  const candidates = listCountries().filter(({ id }) => getCountryTimeZones(id).includes(timeZone));
  const languageRegions = languages.map((language) => new Intl.Locale(language).region);
  return (candidates.find(({ id }) => languageRegions.includes(id)) ?? candidates[0])?.id ?? null;
}

/** Newer browsers expose a method instead of a property. */
interface WithTimeZones {
  getTimeZones?: () => readonly string[] | undefined;
  timeZones?: readonly string[];
}

function getCountryTimeZones(country: string): readonly string[] {
  const locale: Intl.Locale & WithTimeZones = new Intl.Locale(`und-${country}`);
  return locale.getTimeZones?.() ?? locale.timeZones ?? [];
}
