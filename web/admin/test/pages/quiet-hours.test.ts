import { expect } from "vitest";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { chooseFromMenu, click, expectGone, find, press } from "./user-actions.ts";

const ZONE = "Pacific/Honolulu";

test("new quiet hours are in the business's time zone", async ({ db }) => {
  const sam = noticesOf(db).addRecipient("Sam", "+14155550101");
  Object.assign(orgOf(db).settings, { time_zone: ZONE, opening_hours: null, quiet_hours: null });

  await open("/notifications");
  await chooseFromMenu("More actions for Sam", "Edit");
  await click("radio", "Custom");
  await press("Save", await find("dialog"));
  await expectGone("dialog");
  expect(sam.quiet_hours?.time_zone).toBe(ZONE);

  await open("/notifications/rules");
  await click("switch", /^Pause texts/);
  await press("Save");
  await expect.poll(() => orgOf(db).settings.quiet_hours?.time_zone).toBe(ZONE);
});
