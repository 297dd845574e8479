import { expect } from "vitest";
import { officeOf } from "../../../e2e/fake/admin/office.ts";
import { open, test } from "./panel.tsx";
import {
  click,
  expectFieldError,
  expectNoText,
  expectText,
  fill,
  find,
  press,
  select,
  unfold,
} from "./user.ts";

test("where terms are required, a warning stays until both URLs are saved", async ({ desk }) => {
  officeOf(desk).settings.needs_text_terms = true;
  await open("/notifications");
  const card = await find("region", "Texts to customers");
  await expectText("customer care", card);
  await fill(/your terms/, "terms");
  await fill(/your privacy policy/, "https://harbor.example/privacy");
  await press("Save");
  await expectFieldError(/your terms/, "Must be a web address.");
  await expectText("No customer is texted until", card);
  await fill(/your terms/, "https://harbor.example/terms");
  await press("Save");
  await expectNoText("No customer is texted until", card);
});

test("countries, the daily limit and the switches are saved", async ({ desk }) => {
  await open("/notifications");
  const card = await find("region", "Texts to customers");
  await unfold("Terms, privacy and other countries");
  for (const country of ["Canada", "Mexico"]) {
    await select(/^Other countries/, country);
    await press(`Add ${country}`, card);
  }
  await press("Remove Canada", card);
  await fill("Daily limit for customers", "");
  await expectFieldError("Daily limit for customers", /whole number/);
  await fill("Daily limit for customers", "40");
  for (const name of [/^Text answers/, /^Mail answers/, /^Confirm texts/]) await click("switch", name, card);
  await press("Save");
  await expect
    .poll(() => officeOf(desk).settings)
    .toMatchObject({
      daily_cap_segments: 200,
      mail_customers: false,
      acknowledge_texts: false,
      customer_texts: { enabled: false, countries: ["MX"], daily_cap_segments: 40 },
    });
});
