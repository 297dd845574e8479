import { expect } from "vitest";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { expectGone, expectText, find, press } from "./user-actions.ts";

test("audit entry names the customer and links to the chat if it exists", async ({ db }) => {
  const { id } = db.startChat("Ada Whitcombe", "The tap drips.");
  orgOf(db).addAuditEntry(
    "conversation.close",
    {},
    { actor: "luis@harbor.example", target: `conversation:${id}` },
  );
  orgOf(db).addAuditEntry("conversation.reopen", {}, { target: "conversation:gone" });
  await open("/audit");
  expect(await find("link", /Luis Ortega closed the chat with Ada Whitcombe/)).toHaveAttribute(
    "href",
    `/inbox/${id}`,
  );
  await expectText("Dana Whitfield reopened a chat");
  await expectGone("link", /reopened/);
});

test("audit log requires an administrator", async ({ db }) => {
  db.me = { ...db.me, role: "agent" };
  await open("/audit");
  expect(await find("heading", "Administrator access required")).toBeVisible();
});

test("failed events can be dismissed", async ({ db }) => {
  orgOf(db).addDeadLetter("party_time", "unknown event");
  await open("/health");
  await press(/^Dismiss Event/, await find("region", "Failed events"));
  await expectGone("region", "Failed events");
  expect(orgOf(db).deadLetters).toEqual([]);
});

test("diagnostics run on demand, and again after an error", async ({ server }) => {
  await open("/health");
  server.stubs.set("GET /api/v1/doctor", { status: 500, body: { code: "internal" } });
  await press("Run diagnostics");
  await expectText("Something went wrong on the server", await find("alert"));
  server.stubs.clear();
  await press("Run diagnostics");
  await expectText("Found issues in 1 of 3 checks.");
  await expectText("Upgrade the account");
});
