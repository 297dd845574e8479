import { waitFor } from "@testing-library/react";
import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization.ts";
import { open, test } from "./harness.tsx";
import { expectFieldError, expectGone, expectText, fill, press } from "./user-actions.ts";

const PHONE = "Emergency phone number";

async function save(): Promise<void> {
  await press("Save");
  await expectGone("group", "Unsaved changes");
}

test("saves and undoes the emergency phone with the rest of the page", async ({ desk }) => {
  const fixture = orgOf(desk);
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

test("warns before overwriting a teammate's number, and keeps their other changes", async ({ desk }) => {
  const fixture = orgOf(desk);
  await open("/business");
  await fill(PHONE, "415 555 0111");
  await fill("Business name", "Ace Plumbing");
  const allowed_origins = ["https://ace.example"];
  fixture.site = {
    ...fixture.site,
    allowed_origins,
    emergency_phone: "415 555 0122",
    version: fixture.site.version + 1,
  };
  await press("Save");
  await expectFieldError(PHONE, /A teammate just changed this to 415 555 0122/);
  await expectText("Saved everything except the emergency phone number");
  expect(fixture.site.emergency_phone).toBe("415 555 0122");
  await save();
  expect(fixture.site).toMatchObject({ emergency_phone: "415 555 0111", allowed_origins });
});
