/** Replies to customers who have left the website: delivery status and failure handling. */

import { ago, type FakeDb, type StoredConversation } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { chooseChatAction } from "./live-chat-helpers.ts";

test.use({ timezoneId: "UTC" });

const UNTEXTABLE: StoredConversation["reach"] = {
  can_text: false,
  state: "not_reached",
  why: "(415) 555-0101 gets no texts.",
};

/** Seeds a chat in which Boris wrote, left, and then got a reply. */
function seedRepliedChat(db: FakeDb, change: Partial<StoredConversation> = {}): string {
  const { id } = db.startChat("Boris", "The tap drips", {
    minutesAgo: 9,
    phone: "(415) 555-0101",
    email: "boris@example.org",
  });
  db.addAgentReply(id, "I can be there at four.", db.me, undefined, ago(5));
  db.update(id, { visitor_left_at: ago(8), reach: { can_text: true, state: "follows" }, ...change });
  return id;
}

test("text status appears under the reply until the customer sees it", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const id = seedRepliedChat(db);
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log).toContainText("They left the website. We'll text them.");
  await expect(page.getByPlaceholder("Reply to Boris by text")).toBeVisible();
  await expect(page.getByRole("link", { name: "Text them yourself" })).toBeHidden();
  for (const [state, label] of [
    ["sending", /Sending by text/],
    ["sent", /Sent by text 2:02/],
    ["simulated", /Logged only, not texted/],
    ["delivered", /Delivered by text 2:02/],
  ] as const) {
    db.setReachability(id, { can_text: true, state, at: "2026-05-28T14:02:00Z" });
    // Time out before the periodic refetch could mask a missed update.
    await expect(log).toContainText(label, { timeout: 10_000 });
  }
  db.markSeenByVisitor(id);
  await expect(log).toContainText("· Seen");
  await expect(log).not.toContainText("by text");
  db.addVisitorMessage(id, "Four is fine", ago(0), "text");
  await expect(log).toContainText(/Four is fine.* · by text/);
});

test("text scheduled for the morning can be sent now", async ({ page, server, db }) => {
  const id = seedRepliedChat(db, { reach: { can_text: true, state: "night", at: "2026-05-29T08:00:00Z" } });
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(chatPane(page)).toContainText("It's nighttime for this customer. We'll send the text at 8:00");
  await page.getByRole("button", { name: "Send now" }).click();
  await expect(chatPane(page)).toContainText("Sending by text");
  await expect(chatPane(page)).toContainText("sent the scheduled text early");
});

test("undelivered reply prompts a call until marked done", async ({ page, server, db }) => {
  const id = seedRepliedChat(db, { reach: UNTEXTABLE, waiting_since: ago(4) });
  await page.goto(`${server.url}/inbox/${id}`);
  const alert = chatPane(page).getByRole("alert");
  const row = page.getByRole("link", { name: /^Boris/ });
  await expect(row).toContainText("Not delivered: call them");
  await expect(alert).toContainText("Not delivered: call them (415) 555-0101 gets no texts.");
  await expect(alert.getByRole("link", { name: "Call" })).toHaveAttribute("href", "tel:+14155550101");
  await expectAccessible(page);
  db.update(id, { phone: null, phone_uri: null });
  await expect(alert.getByRole("link", { name: "Email" })).toHaveAttribute(
    "href",
    "mailto:boris@example.org",
  );
  await alert.getByRole("button", { name: "Done" }).click();
  await expect(alert).toBeHidden();
  db.update(id, { reach: { ...UNTEXTABLE, state: null } });
  await expect(page.getByRole("log")).toContainText("Not seen");
  await expect(row).toContainText("I can be there at four.");
  await expect(chatPane(page)).toContainText("has left the website. (415) 555-0101 gets no texts.");
});

test("returning customer's message replaces the undelivered flag", async ({ page, server, db }) => {
  const id = seedRepliedChat(db, { reach: UNTEXTABLE, waiting_since: ago(4) });
  await page.goto(`${server.url}/inbox/${id}`);
  const row = page.getByRole("link", { name: /^Boris/ });
  await expect(row).toContainText("Not delivered: call them");
  db.update(id, { visitor_online: true, visitor_left_at: null });
  await expect(chatPane(page)).toContainText("On the website");
  await expect(chatPane(page).getByRole("alert")).toContainText("Reply not seen");
  await expect(chatPane(page)).not.toContainText("Not delivered");
  db.addVisitorMessage(id, "Anybody there?");
  db.update(id, { visitor_online: false });
  await expect(row).toContainText(/Anybody there\?.*Not delivered/);
});

for (const width of [360, 1440]) {
  test(`editing customer details at ${width} px keeps untouched fields`, async ({ page, server, db }) => {
    const id = seedRepliedChat(db, { name: null });
    await page.setViewportSize({ width, height: 800 });
    await page.goto(`${server.url}/inbox/${id}`);
    if (width === 360) {
      await chooseChatAction(page, "Customer details");
    }
    await page.getByRole("button", { name: "Edit customer details" }).click();
    const dialog = page.getByRole("dialog", { name: "Edit customer details" });
    await dialog.getByLabel("Phone number").fill("(415) 555-0102");
    await dialog.getByLabel("Email").fill("boris".repeat(60));
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toContainText("Must have at most 254 characters");
    db.update(id, { name: "Boris B." });
    await dialog.getByLabel("Email").clear();
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toBeHidden();
    if (width === 360) {
      await chooseChatAction(page, "Customer details");
    }
    await expect(page.getByRole("link", { name: "(415) 555-0102", exact: true })).toBeVisible();
    await expect(page.getByText("updated the customer's details")).toBeAttached();
    expect(db.find(id)).toMatchObject({ name: "Boris B.", email: null });
  });
}

test("texts to customers are kept distinct from team notifications", async ({ page, server, db }) => {
  const id = seedRepliedChat(db);
  const notices = noticesOf(db);
  const recipient = { id: null, name: "Boris", role: "customer", phone: "+14155550101" } as const;
  const { event_id } = notices.addDelivery(
    "customer_unreached",
    notices.addRecipient("Dana", "+14155552671"),
    4,
  );
  notices.addDelivery("customer_answer", null, 3, {
    event_id,
    state: "suppressed",
    step: "not_sent",
    reason: "no_number",
  });
  notices.addDelivery("customer_answer", null, 2, { recipient, state: "failed", step: "failed" });
  notices.addDelivery("customer_answer", null, 1, {
    recipient,
    state: "unknown",
    step: "unknown",
    reason: "never_found",
  });
  for (const delivery of notices.deliveries) {
    db.recordActivity(id, { type: "notice", delivery }, delivery.created_at);
  }
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log.getByText("Text to the customer")).toHaveCount(3);
  await expect(log).toContainText("about an undelivered reply");
  await expect(log).toContainText("Customer: not sent");

  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("Texts are working. The last one reached Dana")).toBeVisible();
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Log" }).click();
  const sent = page.getByRole("region", { name: "Delivery log" });
  await sent.getByText(/may not have reached the customer/i).click();
  await expect(sent.getByText("Details").first()).toBeVisible();
  await expect(page.getByRole("button", { name: "Mark as resolved" })).toBeHidden();
});

test("valid number typed in a message is saved with one click", async ({ page, server, db }) => {
  const { id } = db.startChat(
    "Boris",
    "Order 123456789 leaks, call me at 94601 415 555 2699, meter 2001234567",
  );
  await page.goto(`${server.url}/inbox/${id}`);
  await page.getByRole("button", { name: "Save 415 555 2699 as their number" }).click();
  await expect.poll(() => db.conversations.get(id)?.phone).toBe("415 555 2699");
  await expect(page.getByRole("button", { name: /as their number/ })).toBeHidden();
});

test("composer warns when a reply would be truncated or undeliverable", async ({ page, server, db }) => {
  const next = { by: "text", text_only: false, max_chars: 400 } as const;
  const id = seedRepliedChat(db, { reach: { can_text: true, next } });
  await page.goto(`${server.url}/inbox/${id}`);
  await page.getByPlaceholder("Reply to Boris by text").fill("a".repeat(401));
  await expect(chatPane(page)).toContainText("only the first 400 characters");
  db.setReachability(id, {
    can_text: true,
    next: { ...next, by: null, reason: "bad_number", why: "It's a landline." },
  });
  await expect(chatPane(page)).toContainText("It's a landline.");
  await expect(page.getByRole("link", { name: "Call them" })).toBeVisible();
});
