import { waitFor } from "@testing-library/react";
import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { expectNoText, expectText, fill, press } from "./user-actions.ts";

const WARNING = /Customers won't get your replies by text/;

test("wizard says why customers can't be texted, and saves the missing links", async ({ db }) => {
  const links = { terms_url: "https://harbor.example/terms", privacy_url: "https://harbor.example/privacy" };
  orgOf(db).settings.needs_text_terms = true;
  await open("/setup?step=website");
  await fill("Terms of service URL", links.terms_url);
  await expectText(WARNING);
  await fill("Privacy policy URL", links.privacy_url);
  await expectNoText(WARNING);
  await press("Go to Live Chat");
  await waitFor(() => expect(orgOf(db).settings.customer_texts).toMatchObject(links));
});
