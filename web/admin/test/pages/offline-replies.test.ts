import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import {
  click,
  expand,
  expectFieldError,
  expectGone,
  expectNoText,
  expectText,
  fill,
  find,
  press,
  select,
} from "./user-actions.ts";

test("warns about required terms until both URLs are saved", async ({ db }) => {
  Object.assign(orgOf(db).settings, { needs_text_terms: true });
  await open("/replies/offline");
  const card = await find("region", "Offline replies");
  await expectText("customer care", card);
  await fill(/^Terms of service URL/, "terms");
  await fill(/^Privacy policy URL/, "https://harbor.example/privacy");
  await press("Save");
  await expectFieldError(/^Terms of service URL/, "Must be a URL starting with https://.");
  await expectText("aren't asked to agree to texts until", card);
  await fill(/^Terms of service URL/, "https://harbor.example/terms");
  await press("Save");
  await expectNoText("aren't asked to agree to texts until", card);
});

test("saves countries, the daily limit, and switches", async ({ db }) => {
  await open("/replies/offline");
  const card = await find("region", "Offline replies");
  await expand("Terms, privacy, and other countries");
  await select(/^Other countries/, "Canada");
  await press("Add Canada", card);
  await press("Remove Canada", card);
  // Save adds a country that was only chosen.
  await select(/^Other countries/, "Mexico");
  for (const name of [/^Text unread replies/, /^Email unread replies/, /^Acknowledge customer texts/]) {
    await click("switch", name, card);
  }
  await press("Save");
  await expectGone("group", "Unsaved changes");

  await open("/notifications/usage");
  await fill("Customer texts per day", "");
  await expectFieldError("Customer texts per day", /whole number/);
  await fill("Customer texts per day", "40");
  await press("Save");
  await expect
    .poll(() => orgOf(db).settings)
    .toMatchObject({
      daily_cap_segments: 200,
      mail_customers: false,
      acknowledge_texts: false,
      customer_texts: { enabled: false, countries: ["MX"], daily_cap_segments: 40 },
    });
});
