import { expect } from "vitest";
import { noticesOf } from "../../../e2e/fake/admin/notices.ts";
import { open, test } from "./panel.tsx";
import { click, find, press } from "./user.ts";

test("new rotation excludes people who can't be texted", async ({ desk }) => {
  const notices = noticesOf(desk);
  notices.recipient("Al", "+14155550101");
  notices.recipient("Bo", "+14155550102");
  notices.recipient("Cy", "+14155550103", { verified: false });
  await open("/team");
  await click("link", /^On-call rotation/);
  await press("Set up rotation");
  const members = await find("list", undefined, await find("region", "On-call rotation"));
  expect(members).toHaveTextContent(/Al.*Bo/);
  expect(members).not.toHaveTextContent("Cy");
});
