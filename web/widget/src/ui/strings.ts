/** Widget strings. Each locale gets its own widget bundle, and a missing key is a compile error. */
import type { Locale } from "../contract.ts";
import type { words as en } from "./strings/en.ts";

export type Strings = Record<keyof typeof en, string>;

/** Filled in by the build: this bundle's locale and strings, and the hash in locale file names. */
declare const BUILT_IN: [Locale, Strings];
declare const STRINGS_HASH: string;

const [builtInLocale, builtInStrings] = BUILT_IN;

export function getBuiltInStrings(locale: Locale): Strings | null {
  return locale === builtInLocale ? builtInStrings : null;
}

/** Falls back to the built-in strings for anything missing, since the file may be from another release. */
export async function loadStrings(locale: Locale): Promise<Strings> {
  if (locale === builtInLocale) {
    return builtInStrings;
  }
  // A separate variable keeps the bundler from resolving the import.
  const file = `./words-${locale}-${STRINGS_HASH}.js`;
  try {
    const { words }: { words: Partial<Strings> } = await import(file);
    return Object.assign(words, { ...builtInStrings, ...words });
  } catch {
    return builtInStrings;
  }
}
