import { expect, test } from "vitest";
import { parseInteger } from "../src/features/notifications/settings/parse-integer.ts";

test.each(["1000", "1.000", "1,000", "1 000", "1'000", " 1000 "])("parses “%s” as 1000", (input) =>
  expect(parseInteger(input)).toBe(1_000),
);

test.each(["en-US", "en-IN", "de-DE", "de-CH", "fr-FR"])("parses numbers formatted for %s", (locale) =>
  expect(parseInteger((100_000).toLocaleString(locale))).toBe(100_000),
);

test.each(["", "1.5", "2,50", "0.500", "1.", "1.0000", "1,000.000", "-1", "1e3", "ten"])(
  "rejects “%s”",
  (input) => expect(parseInteger(input)).toBeNaN(),
);
