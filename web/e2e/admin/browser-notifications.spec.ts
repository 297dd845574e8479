/** Sounds, badges, and browser notifications while the admin panel is open. */
import type { Page } from "@playwright/test";
import { ago } from "../fake/admin/db.ts";
import { chatPane, expect, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";
import { getNotifications, spyOnNotifications } from "./notification-spy.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";
import { seedChats } from "./sample-data.ts";

const liveChatLink = (page: Page) => page.getByRole("link", { name: /^Live Chat/ });

test("waiting chat notifies only once until someone views it", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "granted");
  const { maria, jonas } = seedChats(db);
  await page.goto(server.url);
  await expect(page.getByRole("link", { name: "Maria Keller" })).toBeVisible();
  await page.getByRole("link", { name: "Team" }).click();
  await expect(liveChatLink(page)).toHaveAccessibleName(/\b4 waiting for a reply$/);

  db.addVisitorMessage(maria, "Hello? I waited before you came.");
  const { id: ben } = db.startChat("Ben", "My tap drips");
  const first = ["Ben: My tap drips", "sound"];
  await expect.poll(() => getNotifications(page)).toEqual(first);
  await expect(page).toHaveTitle("(5) Team · Deskbell");
  expect(await page.evaluate(() => window.badge)).toBe(5);

  db.addVisitorMessage(ben, "It drips a lot");
  db.addVisitorMessage(jonas, "One more question");
  const second = [...first, "Jonas: One more question", "sound"];
  await expect.poll(() => getNotifications(page)).toEqual(second);

  db.markSeenByAgent(ben, 2);
  db.update(ben, { urgent_since: ago(0) });
  db.addVisitorMessage(ben, "Now it is a flood");
  await expect
    .poll(() => getNotifications(page))
    .toEqual([...second, "Urgent: Ben: Now it is a flood", "sound"]);

  await page.evaluate(() => window.lastNotification.onclick?.());
  await expect(chatPane(page).locator("h1")).toHaveText("Ben");
});

test("messages aren't marked seen while the user is idle", async ({ page, server, db }) => {
  await page.clock.install();
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect.poll(() => db.find(id).seen_by_agent).toBe(1);
  await page.clock.fastForward("01:01");
  db.addVisitorMessage(id, "Are you there?");
  await expect(page.getByRole("log")).toContainText("Are you there?");
  expect(db.find(id).seen_by_agent).toBe(1);
  await page.mouse.move(100, 100);
  await expect.poll(() => db.find(id).seen_by_agent).toBe(2);
});

test("open chat doesn't notify while the tab has focus", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "granted");
  const { tom } = seedChats(db);
  await page.goto(server.url);
  await page.getByRole("link", { name: "Tom Baker" }).click();
  await expect(page.getByRole("log")).toContainText("the whole time?");
  await expect.poll(() => db.find(tom).seen_by_agent).toBe(db.find(tom).last_seq);
  db.addVisitorMessage(tom, "Are you there?");
  db.startChat("Ben", "My tap drips");
  await expect.poll(() => getNotifications(page)).toEqual(["Ben: My tap drips", "sound"]);

  await expect.poll(() => db.find(tom).seen_by_agent).toBe(db.find(tom).last_seq);
  await page.evaluate(() => {
    document.hasFocus = () => false;
  });
  db.addVisitorMessage(tom, "Hello?");
  await expect.poll(() => getNotifications(page)).toContain("Tom Baker: Hello?");
});

test("only one of several tabs notifies", async ({ page, context, server, db }) => {
  await spyOnNotifications(context, "granted");
  const tabs = [page, await context.newPage(), await context.newPage()];
  for (const tab of tabs) {
    await tab.clock.install();
    await tab.goto(server.url);
    await expect(tab.getByText("No open chats")).toBeVisible();
  }
  await expect.poll(() => db.live.connections).toBe(3);
  db.startChat("Ben", "My tap drips");
  for (const tab of tabs) {
    await expect(tab).toHaveTitle(/^\(1\)/);
    await tab.clock.runFor(5_000);
  }
  const all = async () => (await Promise.all(tabs.map(getNotifications))).flat();
  await expect.poll(all).toEqual(["Ben: My tap drips", "sound"]);
});

test("chats loaded after a reconnect don't notify", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "granted");
  await page.goto(server.url);
  await expect(page.getByText("No open chats")).toBeVisible();
  await expect.poll(() => db.live.connections).toBe(1);
  server.crash();
  db.startChat("Anna", "I wrote while you were away");
  server.down = false;
  await expect(page.getByRole("link", { name: "Anna" })).toBeVisible();
  await expect.poll(() => db.live.connections).toBe(1);
  db.startChat("Ben", "My tap drips");
  await expect.poll(() => getNotifications(page)).toEqual(["Ben: My tap drips", "sound"]);
});

const PERMISSION_PROMPT = "Get notified of new messages on this device?";

async function sendReply(page: Page, text: string): Promise<void> {
  // The prompt loads just after the first screen, and a test can reply sooner than that.
  await expect(page.locator('[role="status"] + #content')).toBeAttached();

  await replyBox(page).fill(text);
  await page.getByRole("button", { name: "Send" }).click();
  await expect(page.getByRole("log")).toContainText(text);
  await expect(page.getByText("Sending")).toHaveCount(0);
}

test("notification prompt appears after the first reply and remembers No", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "default");
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(page.getByRole("log")).toBeVisible();
  await expect(page.getByText(PERMISSION_PROMPT)).toBeHidden();
  await sendReply(page, "On our way.");
  await expect(page.getByText(PERMISSION_PROMPT)).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.getByRole("button", { name: "No", exact: true }).click();
  await expect(page.getByText(PERMISSION_PROMPT)).toBeHidden();

  await page.reload();
  await sendReply(page, "In ten minutes.");
  await expect(page.getByText(PERMISSION_PROMPT)).toBeHidden();
  await page.goto(`${server.url}/profile`);
  await page.getByRole("main").getByRole("link", { name: "My notifications" }).click();
  await expect(page.getByText("Get notified on this computer")).toBeVisible();
  await page.getByRole("button", { name: "Turn on" }).click();
  await expect(page.getByText("This browser can only notify you while Deskbell is open")).toBeVisible();
});

test("Yes requests permission; sound and notifications toggle separately", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "default");
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await sendReply(page, "On our way.");
  await page.getByRole("button", { name: "Yes", exact: true }).click();
  await expect(page.getByText(PERMISSION_PROMPT)).toBeHidden();
  await page.getByRole("button", { name: `${db.me.name}, Available: more` }).click();
  await page.getByRole("menuitem", { name: "Profile" }).click();
  const sound = page.getByRole("switch", { name: "Sound" });
  await expect(sound).toBeChecked();
  await sound.click();
  db.startChat("Ben", "My tap drips");
  await expect.poll(() => getNotifications(page)).toEqual(["Ben: My tap drips"]);
  await sound.click();
  await page.getByRole("main").getByRole("link", { name: "My notifications" }).click();
  await page.getByRole("button", { name: /Turn off|Don't notify me here/ }).click();
  await expect(page.getByText("Get notified on this computer")).toBeVisible();
  db.startChat("Eva", "My sink is full");
  await expect.poll(() => getNotifications(page)).toEqual(["Ben: My tap drips", "sound"]);
});

test("“My notifications” explains how to unblock notifications", async ({ page, server }) => {
  await spyOnNotifications(page.context(), "denied");
  await page.goto(`${server.url}/phone`);
  await expect(page.getByText("Select the icon in the address bar")).toBeVisible();
  await expect(page.getByRole("button", { name: "Turn on" })).toHaveCount(0);
});

test("undelivered reply notifies once, and a blocked chat never does", async ({ page, server, db }) => {
  await spyOnNotifications(page.context(), "granted");
  const { id: spammer } = db.startChat("Pest", "Buy this", {
    blocked: true,
    status: "closed",
    waiting_since: null,
  });
  const { id } = db.startChat("Boris", "The tap drips");
  db.addAgentReply(id, "At four", db.me);
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByRole("log")).toContainText("At four");
  await page.getByRole("link", { name: "Team" }).click();
  await expect(page).toHaveTitle(/^Team/);
  db.markSeenByAgent(id, 2);
  db.addVisitorMessage(spammer, "Buy that");
  db.update(id, { waiting_since: ago(0), reach: { can_text: false, state: "not_reached" } });
  const first = ["Boris: Not delivered", "sound"];
  await expect.poll(() => getNotifications(page)).toEqual(first);
  db.update(id, { assignee: db.teammate });
  db.startChat("Ben", "Hello");
  await expect.poll(() => getNotifications(page)).toEqual([...first, "Ben: Hello", "sound"]);
});
