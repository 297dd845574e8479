/** The formatting locale: the browser's language plus the business's country. */

let country: string | undefined;

export function setCountry(code: string | null | undefined): void {
  country = code ?? undefined;
}

export function businessCountry(): string | undefined {
  return country;
}

/** For `Intl` and `toLocale…`. Don't cache the result, since the country loads with the settings. */
export function locale(): string {
  const [language = "en", ...rest] = globalThis.navigator?.language?.split("-") ?? [];
  const region = country ?? rest.find((part) => part.length === 2);
  if (!region) {
    return language;
  }
  // Browsers fall back to US formats for countries without an English locale.
  const isKnown = language !== "en" || ENGLISH_REGIONS.includes(region);
  return isKnown ? `${language}-${region}` : "en-GB";
}

const ENGLISH_REGIONS = "US CA GB IE AU NZ ZA IN SG PH".split(" ");
