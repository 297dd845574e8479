import { waitFor } from "@testing-library/react";
import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { expectNoText, expectText, fill, press } from "./user-actions.ts";

const WARNING = /If you skip this, customers who chat or call aren't/;

test("wizard says what skipping the links costs, and saves them", async ({ db }) => {
  const links = { terms_url: "https://harbor.example/terms", privacy_url: "https://harbor.example/privacy" };
  Object.assign(orgOf(db).settings, { needs_text_terms: true });
  await open("/setup?step=terms");
  await fill("Terms of service URL", links.terms_url);
  await expectText(WARNING);
  await fill("Privacy policy URL", links.privacy_url);
  await expectNoText(WARNING);
  await expectText(/Our privacy policy is at https:\/\/harbor.example\/privacy/);
  await press("Continue");
  await waitFor(() => expect(orgOf(db).settings.customer_texts).toMatchObject(links));
  await expectText("Connect Twilio");
});
