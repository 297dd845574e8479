/** A dialog that's left open saves only what its user changed. */
import { expect } from "vitest";
import { seedChats } from "../../../e2e/admin/sample-data.ts";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { queryClient } from "../../src/app/query-client.ts";
import { open, test } from "./harness.tsx";
import { chooseFromMenu, click, expectGone, expectText, fill, find, press } from "./user-actions.ts";

async function save(): Promise<void> {
  await press("Save", await find("dialog"));
  await expectGone("dialog");
}

test("editing a recipient doesn't restore a number that a teammate replaced", async ({ db }) => {
  const sam = noticesOf(db).addRecipient("Sam", "+14155550101");
  await open("/notifications");
  await chooseFromMenu("More actions for Sam", "Edit");
  await fill("Name", "Samuel");

  Object.assign(sam, { phone: "+14155550199", verified: false });
  await queryClient.invalidateQueries();
  await save();

  expect(sam).toMatchObject({ name: "Samuel", phone: "+14155550199", verified: false });
});

test("confirming a number that a teammate replaced is refused", async ({ db }) => {
  const sam = noticesOf(db).addRecipient("Sam", "+14155550101", { verified: false });
  await open("/notifications");
  await chooseFromMenu("More actions for Sam", "Edit");
  await click("checkbox", /^This is their number/);

  sam.phone = "+14155550199";
  await press("Save", await find("dialog"));

  await expectText(/Someone changed this number to .*0199/);
  expect(sam.verified).toBe(false);
});

test("a new number is saved with its confirmation", async ({ db }) => {
  const sam = noticesOf(db).addRecipient("Sam", "+14155550101");
  await open("/notifications");
  await chooseFromMenu("More actions for Sam", "Edit");
  await fill("Mobile number", "+14155552671");
  await click("checkbox", /^This is their number/);

  sam.verified = false;
  await save();

  expect(sam).toMatchObject({ phone: "+14155552671", verified: true });
});

test("renaming a teammate doesn't restore a role that was taken away", async ({ db }) => {
  const [teammate] = orgOf(db).teammates;
  Object.assign(teammate ?? {}, { name: "Kim", role: "admin" });
  await open("/team");
  await chooseFromMenu(/Kim/, "Edit name and role");
  await fill("Name", "Kimberly");

  Object.assign(teammate ?? {}, { role: "agent" });
  await queryClient.invalidateQueries();
  await save();

  expect(orgOf(db).teammates[0]).toMatchObject({ name: "Kimberly", role: "agent" });
});

test("editing job details shows what a teammate saved meanwhile", async ({ db }) => {
  const { tom } = seedChats(db);
  db.update(tom, { job_details: "Thursday at 8" });
  await open(`/inbox/${tom}`);
  await chooseFromMenu("More", "Assign…");
  await fill("Job details", "Thursday at 8. Gate 9999");

  db.update(tom, { job_details: "Friday at 3" });
  await queryClient.invalidateQueries();

  await expectText("Friday at 3");
  await expectText(/A teammate just changed the details/);
});
