import { expect, test } from "vitest";
import { guessCountry, listCountries } from "../src/features/business/countries.ts";

test("lists each country once", () => {
  const all = listCountries();
  expect(all.length).toBeGreaterThan(200);
  expect(all.find(({ id }) => id === "GB")).toEqual({ id: "GB", name: "United Kingdom" });
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
  expect(all.map(({ id }) => id)).not.toContain("UK");
});

test("infers the country from the time zone, regardless of language", () => {
  expect(guessCountry("Europe/Berlin", ["en-US"])).toBe("DE");
  expect(guessCountry("America/Denver", ["en-US", "en"])).toBe("US");
  expect(guessCountry("Mars/Olympus_Mons", ["en-US"])).toBeNull();
});
