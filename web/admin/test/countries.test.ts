import { expect, test } from "vitest";
import { countries, countryOf } from "../src/features/business/countries.ts";

test("lists each country once", () => {
  const all = countries();
  expect(all.length).toBeGreaterThan(200);
  expect(all.find(({ id }) => id === "GB")).toEqual({ id: "GB", name: "United Kingdom" });
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
  expect(all.map(({ id }) => id)).not.toContain("UK");
});

test("infers the country from the time zone, regardless of language", () => {
  expect(countryOf("Europe/Berlin", ["en-US"])).toBe("DE");
  expect(countryOf("America/Denver", ["en-US", "en"])).toBe("US");
  expect(countryOf("Mars/Olympus_Mons", ["en-US"])).toBeNull();
});
