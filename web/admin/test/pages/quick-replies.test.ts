import { screen, within } from "@testing-library/react";
import { expect } from "vitest";
import { problem } from "../../../e2e/fake/admin/route.ts";
import { open, test } from "./panel.tsx";
import { chooseFromMenu, expectFieldError, expectText, fill, find, press } from "./user.ts";

test("a teammate's concurrent change is kept", async ({ desk }) => {
  await open("/quick-replies");
  const list = await find("list", "Quick replies");
  const theirs = { id: crypto.randomUUID(), title: "Theirs", body: "Theirs" };
  desk.quickReplies = { version: 9, replies: [theirs, ...desk.quickReplies.replies] };
  await chooseFromMenu("More for On my way", "Remove");
  await expect
    .poll(() => desk.quickReplies.replies.map(({ title }) => title))
    .toEqual(["Theirs", "Please send a photo", "What is your address?", "We will call you shortly"]);
  await expectText("Theirs", list);
});

test("server errors are shown at their field or in the dialog", async ({ server, desk }) => {
  await open("/quick-replies");
  await press("Edit Please send a photo");
  server.refusals.push(problem(422, "invalid_body", "must have 1 to 1000 characters", "/replies/1/body"));
  await fill("Text", "Zero\u0000");
  await press("Save");
  await expectFieldError("Text", /Must have 1 to 1000 characters\./);
  expect(desk.quickReplies.version).toBe(1);
  server.refusals.push(problem(503, "unavailable"));
  await press("Save");
  await expect
    .poll(() => within(screen.getByRole("dialog")).getByRole("alert").textContent)
    .toContain("The server has a problem");
});

test("the limit is 50 quick replies", async ({ desk }) => {
  desk.quickReplies.replies = Array.from({ length: 50 }, (_, index) => ({
    id: crypto.randomUUID(),
    title: `Reply ${index}`,
    body: "Yes",
  }));
  await open("/quick-replies");
  await expectText("There is room for 50.");
  expect(await find("button", "Add a reply")).toBeDisabled();
});
