import { expect } from "vitest";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { open, test } from "./harness.tsx";
import { expectNoText, expectText, press } from "./user-actions.ts";

const NO_ACCOUNT = {
  by_text: 0,
  by_push: 0,
  by_email: 0,
  urgent: false,
  obstacle: "texts_not_set_up",
  why: "Texting isn't set up.",
} as const;

test("no page promises a text that can't be sent", async ({ db }) => {
  noticesOf(db).addRecipient("Owner", "+14155552671");
  noticesOf(db).staffReach = NO_ACCOUNT;
  await open("/inbox");
  await expectText("No one is notified of new chats. Texting isn't set up.");
  await open("/notifications");
  await expectText("No one is notified. Texting isn't set up.");
  await expectNoText("when a customer starts a chat");
});

test("admin links the owner's phone from Live Chat", async ({ db }) => {
  noticesOf(db).addRecipient("Owner", "+14155552671", { role: "owner" });
  await open("/inbox");
  await press("Link phone");
  await expectNoText("your phone?");
  expect(noticesOf(db).recipients[0]?.user_id).toBe(db.me.id);
});
