import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { privacyParagraph, termsParagraph } from "../src/features/setup/policy-paragraphs.ts";

test("wizard's paragraphs match the manual's", async () => {
  const business = {
    name: "Miller Plumbing",
    phone: "(415) 555-0100",
    email: "office@miller.example",
    privacyUrl: "https://miller.example/privacy",
  };
  const manual = await readFile(new URL("../../../docs/carrier-registration.md", import.meta.url), "utf8");
  const plainManual = manual.replaceAll("\n> ", " ").replace(/[*`]/g, "");

  expect(plainManual).toContain(termsParagraph(business));
  expect(plainManual).toContain(privacyParagraph(business));
});
