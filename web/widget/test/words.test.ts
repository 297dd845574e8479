import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { WORDS as AFTER_WORDS } from "../src/after/words.ts";
import { LOCALES } from "../src/contract.ts";
import { WORDS } from "../src/files/context.ts";
import { WORDS as LATER_WORDS } from "../src/later/words.ts";
import { localeOf } from "../src/loader/words.ts";
import { backAt, duration } from "../src/window/format.ts";
import { words as en } from "../src/window/words/en.ts";

const others = LOCALES.filter((locale) => locale !== "en");

test("every locale has a strings file", async () => {
  const files = await readdir(new URL("../src/window/words/", import.meta.url));
  expect(files.sort()).toEqual(LOCALES.map((locale) => `${locale}.ts`).sort());
});

test.each(others)("%s leaves a place for a value where English does", async (locale) => {
  const { words } = (await import(`../src/window/words/${locale}.ts`)) as { words: Record<string, string> };
  for (const [name, text] of Object.entries(en)) {
    expect(words[name]?.split("%").length, name).toBe(text.split("%").length);
  }
});

test.each(others)("%s leaves the same places in the words of the parts", (locale) => {
  const places = (words: object) =>
    Object.entries(words).map(([name, text]) => [name, text.split("%").length]);
  for (const words of [WORDS, LATER_WORDS, AFTER_WORDS])
    expect(places(words[locale])).toEqual(places(words.en));
});

test("language tags resolve to a locale, defaulting to English", () => {
  expect(["de-AT", "pt_BR", "AR", "zh", ""].map(localeOf)).toEqual(["de", "pt", "ar", "en", "en"]);
});

test("reply times round up to at least a minute", () => {
  expect([1, 60, 61, 5_000, 7_201].map((seconds) => duration(seconds, "en"))).toEqual([
    "1 min",
    "1 min",
    "2 min",
    "84 min",
    "3 hr",
  ]);
  expect(duration(240, "de")).toBe("4 Min.");
});

test("reopening time includes the day unless it is today", () => {
  const now = new Date();
  const at = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, 8).toISOString();
  expect(backAt(at(0), en, "en")).toMatch(/^Back at 8:00\sAM$/);
  expect(backAt(at(1), en, "en")).toMatch(/^Back tomorrow at 8:00\sAM$/);
  expect(backAt(at(3), en, "en")).toMatch(/^Back \w+day at 8:00\sAM$/);
  expect(backAt(at(6), en, "en")).toMatch(/^Back \w+day at 8:00\sAM$/);
  expect(backAt(at(7), en, "en")).toMatch(/^Back [A-Z]\w+ \d+ at 8:00\sAM$/);
  expect(backAt(at(11), en, "de")).toMatch(/ \d+\. \p{L}+ at 0?8:00$/u);
});
