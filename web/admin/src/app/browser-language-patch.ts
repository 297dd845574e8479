/**
 * WebKit on Linux can report a language such as `C`, which makes `Intl` throw. This patches `navigator` itself, because
 * the chart library reads it too.
 */
export function dropInvalidLanguages(): void {
  const reported = [navigator.language, ...navigator.languages];
  if (reported.every(isLanguageTag)) {
    return;
  }
  const languages = [...reported.filter(isLanguageTag), "en"];
  Object.defineProperties(navigator, { language: { value: languages[0] }, languages: { value: languages } });
}

function isLanguageTag(tag: string): boolean {
  try {
    return Intl.getCanonicalLocales(tag).length > 0;
  } catch {
    return false;
  }
}
