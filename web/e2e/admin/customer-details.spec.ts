/** The customer sidebar and "Remind me". */
import { ago } from "../fake/admin/db.ts";
import { chatPane, expect, test } from "./fixtures.ts";
import { chooseChatAction, customerPane } from "./live-chat-helpers.ts";
import { getNotifications, spyOnNotifications } from "./notification-spy.ts";
import { seedChats } from "./sample-data.ts";

const LIST_LABELS = "nav[aria-label$=chats] :is(h2, a bdi)";

test("agent sees previous chats and linked phone numbers and addresses", async ({ page, server, db }) => {
  db.me.role = "agent";
  const email = "ada@example.org";
  db.addAgentReply(
    db.startChat("A. Whitcombe", "Bath tap drips", { email, minutesAgo: 90_000 }).id,
    "Done",
    db.teammate,
  );
  const { id } = db.startChat("Ada", "I am at 12 Mill Road, ring 0117 496 0163.", { email });
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log.getByRole("link", { name: "0117 496 0163" })).toHaveAttribute("href", "tel:01174960163");
  await expect(log.getByRole("link", { name: "12 Mill Road" })).toHaveAttribute(
    "href",
    /maps.*12%20Mill%20Road$/,
  );
  await expect(customerPane(page)).toContainText("harbor.example/services/leaksWhere Ada started the chat");
  const earlier = customerPane(page).getByRole("link", { name: "Bath tap drips" });
  await expect(earlier).toContainText("as A. Whitcombe · Luis Ortega");
  await earlier.click();
  await expect(chatPane(page).locator("h1")).toHaveText("A. Whitcombe");
});

test("reminder shows under Later, notifies when due, and syncs", async ({ page, context, server, db }) => {
  const { id } = db.startChat("Wei", "Hello", { minutesAgo: 5 });
  const other = db.startChat("Tom", "Hello", { minutesAgo: 9 }).id;
  for (const chat of [other, id]) {
    db.addAgentReply(chat, "I will ask.", db.me, undefined, ago(4));
  }
  await spyOnNotifications(context, "granted");
  await page.clock.install();
  await page.goto(`${server.url}/inbox/${id}`);
  await chooseChatAction(page, "Remind me…");
  await page.getByRole("button", { name: "In an hour" }).click();
  await expect(chatPane(page)).toContainText(/We'll remind you .* You'll only see it here/);
  await expect(page.locator(LIST_LABELS)).toHaveText(["Replied", "Tom", "Later", "Wei"]);
  await page.getByRole("link", { name: /^Tom\b/ }).click();
  await page.clock.fastForward("59:00");
  await expect(page.locator(LIST_LABELS)).toHaveText(["Replied", "Tom", "Later", "Wei"]);
  await page.clock.fastForward("01:05");
  await expect(page.locator(LIST_LABELS)).toHaveText(["Reminders", "Wei", "Replied", "Tom"]);
  await expect.poll(() => getNotifications(page)).toEqual(["Wei: Reminder: follow up with Wei", "sound"]);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(chatPane(page)).toContainText("Reminder: follow up on this chat.");
  db.followUps.delete(id);
  db.update(id, {});
  await expect(page.locator(LIST_LABELS)).toHaveText(["Replied", /Wei|Tom/, /Wei|Tom/]);
});

test("reminder doesn't move a waiting chat to Later", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await chooseChatAction(page, "Remind me…");
  await page.getByRole("button", { name: "Tomorrow at" }).click();
  await expect(chatPane(page)).toContainText(/We'll remind you (tomorrow )?at 8:00/);
  await expect(page.locator(LIST_LABELS).nth(1)).toHaveText("Maria Keller");
  await expect(page.getByRole("heading", { name: "Later" })).toBeHidden();
  await chatPane(page).getByRole("button", { name: "Cancel" }).click();
  await expect.poll(() => db.followUps.size).toBe(0);
});

test("a customer who texts can be given the name from their earlier chat", async ({ page, server, db }) => {
  db.startChat("Luis Ortega", "Do you fix dishwashers?", { email: "luis@example.org", minutesAgo: 300 });
  const { id } = db.startChat("Phone 0177", "It's leaking again", { email: "luis@example.org" });
  await page.goto(`${server.url}/inbox/${id}`);

  await page.getByRole("button", { name: "Use this name" }).click();
  await expect(chatPane(page).locator("h1")).toHaveText("Luis Ortega");
  await expect(page.getByRole("button", { name: "Use this name" })).toBeHidden();
});
