import { screen, within } from "@testing-library/react";
import { expect } from "vitest";
import { problem } from "../../../e2e/fake/admin/route-helpers.ts";
import { open, test } from "./harness.tsx";
import { chooseFromMenu, expectFieldError, expectText, fill, find, press } from "./user-actions.ts";

test("removing a reply keeps a teammate's concurrent change", async ({ db }) => {
  await open("/replies");
  const list = await find("list", "Quick replies");
  const theirs = { id: crypto.randomUUID(), title: "Theirs", body: "Theirs" };
  db.quickReplies = { version: 9, replies: [theirs, ...db.quickReplies.replies] };
  await chooseFromMenu("More actions for On my way", "Remove");
  await expect
    .poll(() => db.quickReplies.replies.map(({ title }) => title))
    .toEqual(["Theirs", "Please send a photo", "What is your address?", "We will call you shortly"]);
  await expectText("Theirs", list);
});

test("server errors are shown at their field or in the dialog", async ({ server, db }) => {
  await open("/replies");
  await press("Edit Please send a photo");
  server.rejections.push(problem("empty_quick_reply"));
  await fill("Message", "Zero\u0000");
  await press("Save");
  await expectFieldError("Message", /Must be 1 to 1000 characters\./);
  expect(db.quickReplies.version).toBe(1);
  server.rejections.push(problem("unavailable"));
  await press("Save");
  await expect
    .poll(() => within(screen.getByRole("dialog")).getByRole("alert").textContent)
    .toContain("Something went wrong on the server");
});

test("quick replies are limited to 50", async ({ db }) => {
  db.quickReplies.replies = Array.from({ length: 50 }, (_, index) => ({
    id: crypto.randomUUID(),
    title: `Reply ${index}`,
    body: "Yes",
  }));
  await open("/replies");
  await expectText("You've reached the limit of 50 quick replies.");
  expect(await find("button", "Add quick reply")).toBeDisabled();
});
