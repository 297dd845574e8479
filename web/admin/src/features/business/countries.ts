/** Country names and detection, using the browser's Intl data. */
export interface Country {
  /** ISO 3166 two-letter code. */
  id: string;
  name: string;
}

/** Named regions that have no phone numbers. */
const NO_COUNTRIES = new Set(["EU", "EZ", "UN", "QO", "XA", "XB", "ZZ"]);
const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];

export function countries(): readonly Country[] {
  const names = new Intl.DisplayNames("en", { type: "region", fallback: "none" });
  return LETTERS.flatMap((first) => LETTERS.map((second) => first + second))
    .filter((id) => !NO_COUNTRIES.has(id) && isCurrent(id))
    .map((id) => ({ id, name: names.of(id) ?? "" }))
    .filter(({ name }) => name !== "")
    .sort((one, next) => one.name.localeCompare(next.name));
}

/** Filters out aliases, such as `UK` for `GB` and `DD` for `DE`. */
function isCurrent(id: string): boolean {
  return new Intl.Locale(`und-${id}`).region === id;
}

/** Finds the country for a time zone, using `languages` to break ties. Returns `null` if unknown. */
export function countryOf(timeZone: string, languages: readonly string[]): string | null {
  const there = countries().filter(({ id }) => zonesOf(id).includes(timeZone));
  const spoken = languages.map((language) => new Intl.Locale(language).region);
  return (there.find(({ id }) => spoken.includes(id)) ?? there[0])?.id ?? null;
}

/** Newer browsers expose a method instead of a property. */
interface WithTimeZones {
  getTimeZones?: () => readonly string[] | undefined;
  timeZones?: readonly string[];
}

function zonesOf(country: string): readonly string[] {
  const locale: Intl.Locale & WithTimeZones = new Intl.Locale(`und-${country}`);
  return locale.getTimeZones?.() ?? locale.timeZones ?? [];
}
