import { interpolateName } from "@deskbell/core/conversations/customer-name.ts";
import { pageName } from "@deskbell/core/conversations/strings.ts";
import { tomorrowMorning } from "@deskbell/core/time/calendar.ts";
import { locale, setCountry } from "@deskbell/core/time/locale.ts";
import { afterEach, expect, test, vi } from "vitest";
import { matchesQuery, splitAtMatch } from "../src/app/command-palette/match.ts";

afterEach(() => vi.unstubAllGlobals());

test("quick replies insert a plain first name or omit it", () => {
  expect(interpolateName("Hello {name}, I come.", " Zoë-Ann O'Neil")).toBe("Hello Zoë-Ann, I come.");
  for (const name of [null, "", "Mrs Jones", "Dr. Li", "evil.example", "07700 900121", "$&"]) {
    expect(interpolateName("Hello {name}, I come.", name)).toBe("Hello, I come.");
  }
  expect(["ADA", "mary-jane", "McKay"].map((name) => interpolateName("{name}", name))).toEqual([
    "Ada",
    "Mary-Jane",
    "McKay",
  ]);
  expect(interpolateName("Send a photo, {name}.", null)).toBe("Send a photo.");
  expect(interpolateName("{name}, we are late.", null)).toBe("We are late.");
});

test("search matches word prefixes, ignoring accents", () => {
  expect(splitAtMatch("Ana-Émile Müller", "emi")).toEqual(["Ana-", "Émi", "le Müller"]);
  expect([matchesQuery("Jürgen Müller", "mull JUR"), matchesQuery("Brad", "ad")]).toEqual([true, false]);
});

test("derives a page name from its path", () => {
  const names = ["/services/leaks-and-pipes/", "/boilers.html?a=1", "/index.php", "/chat?from=van"];
  expect(names.map((path) => pageName(`https://example.com${path}`))).toEqual([
    "Leaks and pipes",
    "Boilers",
    "example.com",
    "Chat (van)",
  ]);
});

test.each([
  ["en-US", "GB", "en-GB"],
  ["en-US", "DE", "en-GB"],
  ["de", "CH", "de-CH"],
  ["en-AU", null, "en-AU"],
  ["zh-Hant-TW", null, "zh-TW"],
])("browser language %s and business country %s give locale %s", (language, country, expected) => {
  vi.stubGlobal("navigator", { language });
  setCountry(country);
  expect(locale()).toBe(expected);
});

test.each([
  [new Date(2026, 2, 3, 23, 30), 4],
  [new Date(2026, 2, 4, 1, 30), 4],
  [new Date(2026, 2, 4, 7, 30), 5],
])("at %s, tomorrow morning is on day %i", (now, day) => {
  vi.setSystemTime(now);
  expect(new Date(tomorrowMorning())).toEqual(new Date(2026, 2, day, 8));
  vi.useRealTimers();
});
