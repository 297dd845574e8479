import { locale } from "@deskbell/core/time/locale.ts";
import { afterEach, expect, test, vi } from "vitest";
import { dropInvalidLanguages } from "../src/app/browser-language-patch.ts";
import { guessCountry } from "../src/features/business/countries.ts";

afterEach(() => void vi.unstubAllGlobals());

test.each(["C", "en_US.UTF-8", "en-US@posix", ""])(
  "invalid browser language %j falls back to English",
  (language) => {
    vi.stubGlobal("navigator", { language, languages: [language] });
    dropInvalidLanguages();
    expect(locale()).toBe("en");
    expect(guessCountry("America/Chicago", navigator.languages)).toBe("US");
  },
);
