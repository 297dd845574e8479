/** Everything the window says. A language that lacks a word does not compile. There is a window for each language. */
import type { Locale } from "../contract.ts";
import type { words as en } from "./words/en.ts";

export type Words = Record<keyof typeof en, string>;

/** Filled in by the build: this window's language, and the modules of all, for pages that change theirs. */
declare const BUILT_IN: [Locale, Words];
declare const WORDS_FILES: Record<Locale, string>;

const [ownLocale, own] = BUILT_IN;

export function builtIn(locale: Locale): Words | null {
  return locale === ownLocale ? own : null;
}

/** The words of a language; the window's own for what cannot be had, since the file may be that of another release. */
export async function wordsOf(locale: Locale): Promise<Words> {
  if (locale === ownLocale) return own;
  try {
    const { words }: { words: Partial<Words> } = await import(WORDS_FILES[locale]);
    return Object.assign(words, { ...own, ...words });
  } catch {
    return own;
  }
}

/** Puts a value in the place that the words leave for it. */
export function fill(text: string, value: string): string {
  return text.replace("%", () => value);
}
