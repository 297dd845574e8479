import { readdir } from "node:fs/promises";
import { expect, test, vi } from "vitest";
import { LOCALES } from "../src/contract.ts";
import { STRINGS } from "../src/files/context.ts";
import { resolveLocale } from "../src/loader/strings.ts";
import { STRINGS as POST_CHAT_STRINGS } from "../src/post-chat/strings.ts";
import { formatBackAt, formatDuration } from "../src/ui/format.ts";
import { words as en } from "../src/ui/strings/en.ts";

const otherLocales = LOCALES.filter((locale) => locale !== "en");

test("every locale has a strings file", async () => {
  const files = await readdir(new URL("../src/ui/strings", import.meta.url));
  expect(files.sort()).toEqual(LOCALES.map((locale) => `${locale}.ts`).sort());
});

test.each(otherLocales)("%s has the same placeholders as English", async (locale) => {
  const { words } = (await import(`../src/ui/strings/${locale}.ts`)) as { words: Record<string, string> };
  for (const [name, text] of Object.entries(en)) {
    expect(words[name]?.split("%").length, name).toBe(text.split("%").length);
  }
});

test.each(otherLocales)("%s has the same placeholders as English in lazy-loaded chunks", (locale) => {
  const placeholderCounts = (words: object) =>
    Object.entries(words).map(([name, text]) => [name, text.split("%").length]);
  for (const words of [STRINGS, POST_CHAT_STRINGS]) {
    expect(placeholderCounts(words[locale])).toEqual(placeholderCounts(words.en));
  }
});

test("language tags resolve to a locale, defaulting to English", () => {
  expect(["de-AT", "pt_BR", "AR", "zh", ""].map(resolveLocale)).toEqual(["de", "pt", "ar", "en", "en"]);
});

test("reply times round up to at least a minute", () => {
  expect([1, 60, 61, 5_000, 7_201].map((seconds) => formatDuration(seconds, "en"))).toEqual([
    "1 min",
    "1 min",
    "2 min",
    "84 min",
    "3 hr",
  ]);
  expect(formatDuration(240, "de")).toBe("4 Min.");
});

test("reopening time is the business's, and names its zone only for a customer elsewhere", () => {
  vi.useFakeTimers({ now: new Date("2027-01-05T04:00:00Z") });
  const backAt = (zone: string) => formatBackAt("2027-01-05T17:00:00Z", en, "en", zone);
  const ownZone = Intl.DateTimeFormat().resolvedOptions().timeZone;

  expect(backAt("Pacific/Honolulu")).toMatch(/^Back tomorrow at 7:00\sAM HST$/);
  expect(backAt(ownZone)).toMatch(/[AP]M$/);
  expect(backAt("Not/AZone")).toBe(backAt(ownZone));
  vi.useRealTimers();
});

test("reopening time includes the day unless it is today", () => {
  const now = new Date();
  const at = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, 8).toISOString();
  expect(formatBackAt(at(0), en, "en")).toMatch(/^Back at 8:00\sAM$/);
  expect(formatBackAt(at(1), en, "en")).toMatch(/^Back tomorrow at 8:00\sAM$/);
  expect(formatBackAt(at(3), en, "en")).toMatch(/^Back \w+day at 8:00\sAM$/);
  expect(formatBackAt(at(6), en, "en")).toMatch(/^Back \w+day at 8:00\sAM$/);
  expect(formatBackAt(at(7), en, "en")).toMatch(/^Back [A-Z]\w+ \d+ at 8:00\sAM$/);
  expect(formatBackAt(at(11), en, "de")).toMatch(/ \d+\. \p{L}+ at 0?8:00$/u);
});
