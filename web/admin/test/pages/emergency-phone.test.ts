import { waitFor } from "@testing-library/react";
import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { expectGone, expectText, fill, press } from "./user-actions.ts";

const PHONE = "Emergency phone number";

async function save(): Promise<void> {
  await press("Save");
  await expectGone("group", "Unsaved changes");
}

test("saves and undoes the emergency phone with the rest of the page", async ({ db }) => {
  const fixture = orgOf(db);
  const stored = () => [fixture.settings.business_name, fixture.site.emergency_phone ?? null];
  const before = stored();
  await open("/business");
  await fill("Business name", "Ace Plumbing");
  await fill(PHONE, "415 555 0111");
  await save();
  expect(stored()).toEqual(["Ace Plumbing", "415 555 0111"]);
  await press("Undo");
  await waitFor(() => expect(stored()).toEqual(before));
});

test("saves the rest of the page if the number is in conflict", async ({ db }) => {
  const fixture = orgOf(db);
  await open("/business");
  await fill(PHONE, "415 555 0111");
  await fill("Business name", "Ace Plumbing");
  fixture.site = {
    ...fixture.site,
    emergency_phone: "415 555 0122",
    version: fixture.site.version + 1,
  };
  await press("Save");
  await expectText("Saved everything except the emergency phone number");
  expect(fixture.site.emergency_phone).toBe("415 555 0122");
  expect(fixture.settings.business_name).toBe("Ace Plumbing");
});
