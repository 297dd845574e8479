import { expect } from "vitest";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { open, test } from "./harness.tsx";
import { click, find, press } from "./user-actions.ts";

test("new rotation excludes people who can't be texted", async ({ db }) => {
  const notices = noticesOf(db);
  notices.addRecipient("Al", "+14155550101");
  notices.addRecipient("Bo", "+14155550102");
  notices.addRecipient("Cy", "+14155550103", { verified: false });
  await open("/team");
  await click("link", /^On-call rotation/);
  await press("Set up rotation");
  const members = await find("list", undefined, await find("region", "On-call rotation"));
  expect(members).toHaveTextContent(/Al.*Bo/);
  expect(members).not.toHaveTextContent("Cy");
});
