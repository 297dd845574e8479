import { expect } from "vitest";
import { officeOf } from "../../../e2e/fake/admin/office.ts";
import { open, test } from "./panel.tsx";
import { expectGone, expectText, find, press } from "./user.ts";

test("an audit entry names the customer and links to the chat, if it still exists", async ({ desk }) => {
  const { id } = desk.begins("Ada Whitcombe", "The tap drips.");
  officeOf(desk).noted(
    "conversation.close",
    {},
    { actor: "luis@harbor.example", target: `conversation:${id}` },
  );
  officeOf(desk).noted("conversation.reopen", {}, { target: "conversation:gone" });
  await open("/audit");
  expect(await find("link", /Luis Ortega closed the chat with Ada Whitcombe/)).toHaveAttribute(
    "href",
    `/inbox/${id}`,
  );
  await expectText("Dana Whitfield reopened a chat");
  await expectGone("link", /reopened/);
});

test("the audit log is for administrators", async ({ desk }) => {
  desk.me = { ...desk.me, role: "agent" };
  await open("/audit");
  expect(await find("heading", "This needs an administrator")).toBeVisible();
});

test("a failed event can be dismissed", async ({ desk }) => {
  officeOf(desk).setAside("party_time", "unknown event");
  await open("/health");
  await press(/^Dismiss A message/);
  await expectGone("region", "Messages set aside");
  expect(officeOf(desk).deadLetters).toEqual([]);
});

test("diagnostics run on demand, and again after an error", async ({ server }) => {
  await open("/health");
  server.answers.set("GET /api/v1/doctor", { status: 500, body: { code: "internal" } });
  await press("Run the check-up");
  await expectText("The server has a problem", await find("alert"));
  server.answers.clear();
  await press("Run the check-up");
  await expectText("1 of 3 need a look.");
  await expectText("Upgrade the account");
});
