import type { Route } from "@playwright/test";
import { ago } from "../fake/admin/db.ts";
import { healthItem, orgOf } from "../fake/admin/organization-state.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { assigneeSection, replyBox, search } from "./live-chat-helpers.ts";
import { seedChats } from "./sample-data.ts";

const rows = "nav[aria-label$=chats] a";

test("chats sort by urgency, then wait time, with live timers", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  await page.clock.install();
  seedChats(db);
  await page.goto(server.url);
  const names = page.locator(`${rows} bdi`);
  await expect(names).toHaveText([
    "Maria Keller",
    /^Visitor \d{4}$/,
    "Priya Raman",
    "Tom Baker",
    "Jonas",
    "Elena Petrova",
  ]);
  const maria = page.locator(rows).first();
  await expect(maria).toContainText("Urgent");
  await expect(maria).toContainText("4 min");
  await expect(maria.locator("[data-late]")).toBeHidden();
  await page.clock.runFor(60_000);
  await expect(maria.locator("[data-late]"), "overdue once the reminder is due").toContainText("5 min");
  await expect(page.getByRole("heading", { name: "Needs reply (4)" })).toHaveCount(1);
  await expect(page).toHaveTitle("(4) Live Chat · Deskbell");
});

test("searching or switching views keeps the chat open", async ({ page, server, db }) => {
  seedChats(db);
  await page.goto(server.url);
  const open = page.getByRole("heading", { name: "Tom Baker", level: 1 });
  await page.locator(rows, { hasText: "Tom Baker" }).click();
  await search(page, "rumbling");
  await expect(page).toHaveURL(/[?&]q=rumbling/);
  await expect(open).toBeVisible();
  await page.getByRole("button", { name: "Closed" }).click();
  await expect(page).toHaveURL(/[?&]view=closed/);
  await expect(open).toBeVisible();
});

test("search result opens at its match, however old", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "message 1", { minutesAgo: 1_000 });
  for (let i = 2; i <= 600; i += 1) {
    db.addVisitorMessage(id, i === 40 ? "The gate code is 4471" : `message ${i}`, ago(1_000 - i));
  }
  await page.goto(server.url);

  await search(page, "gate code");
  await page.locator(rows, { hasText: "gate code" }).click();

  const log = page.getByRole("log");
  await expect(log.locator("[data-match]")).toContainText("The gate code is 4471");
  await expect(log.locator("[data-match]")).toBeInViewport({ ratio: 1 });
  await page.getByRole("button", { name: "Latest" }).click();
  await expect(log.getByText("message 600")).toBeInViewport();
  await page.locator(rows, { hasText: "gate code" }).click();
  await expect(log.locator("[data-match]")).toBeInViewport();
});

test("views and search filter the list and persist in the URL", async ({ page, server, db }) => {
  seedChats(db);
  await page.goto(server.url);
  const names = page.locator(`${rows} bdi`);
  await page.getByRole("button", { name: "Mine" }).click();
  await expect(names).toHaveText(["Jonas", "Elena Petrova"]);
  await page.getByRole("button", { name: "Closed" }).click();
  await expect(names).toHaveText(["Sam Lee"]);
  await page.reload();
  await expect(names).toHaveText(["Sam Lee"]);
  await page.getByRole("button", { name: "All" }).click();
  await search(page, "rumbling noise");
  await expect(names).toHaveText(["Tom Baker"]);
  await page.getByRole("button", { name: "Show all chats" }).click();
  await expect(names).toHaveCount(6);
});

test("unassigned, teammate, and urgent filters update live", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(server.url);
  const names = page.locator(`${rows} bdi`);
  const filter = async (name: string) => {
    await page.getByRole("button", { name: "Filter" }).click();
    await page.getByRole("menuitemradio", { name }).click();
  };
  await page.getByRole("button", { name: "Unassigned" }).click();
  await expect(names).toHaveText(["Maria Keller", /^Visitor \d{4}$/, "Priya Raman"]);
  db.update(maria, { taker: "Olga", assigned_recipient_id: crypto.randomUUID() });
  await expect(names).toHaveText([/^Visitor \d{4}$/, "Priya Raman"]);
  await filter("Assigned to Luis Ortega");
  await page.reload();
  await expect(names).toHaveText(["Tom Baker"]);
  db.update(maria, { assignee: db.teammate, taker: null });
  await expect(names).toHaveText(["Maria Keller", "Tom Baker"]);
  await filter("Urgent only");
  await expect(names).toHaveText(["Maria Keller"]);
});

test("reordering pauses briefly while the pointer is over a row", async ({ page, server, db }) => {
  seedChats(db);
  await page.clock.install();
  await page.goto(server.url);
  const names = page.locator(`${rows} bdi`);
  await expect(names).toHaveCount(6);
  await expect.poll(() => db.live.connections).toBe(1);
  await page.clock.pauseAt(Date.now() + 60_000);
  await names.nth(1).hover();
  db.startChat("Ben", "Hello?", { urgent_since: ago(0) });
  await expect.poll(() => page.clock.runFor(10).then(() => page.title())).toContain("(5)");
  await expect(names.nth(1)).toHaveText(/^Visitor \d{4}$/);
  await page.clock.runFor(1_000);
  await expect(names.nth(1)).toHaveText("Ben");
});

test("chat answered while the lists load appears exactly once", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  const replyDuringRequest = async (route: Route) => {
    await expect(page.locator(rows, { hasText: "Tom Baker" })).toBeVisible();
    db.conversations.set(tom, { ...db.find(tom), status: "open", waiting_since: null });
    await route.continue();
  };
  await page.route("**/conversations?needs_answer=false*", replyDuringRequest, { times: 1 });
  await page.goto(server.url);
  await expect(page.getByRole("link", { name: "Jonas" })).toBeVisible();
  await expect(page.locator(rows)).toHaveCount(6);
});

test("banner warns that notifications are off", async ({ page, server, db }) => {
  seedChats(db);
  const org = orgOf(db);
  org.settings = { ...org.settings, enabled: false };
  await page.goto(server.url);
  await expect(
    page.getByText("Notifications are off. No one gets a text or push notification about new messages."),
  ).toBeVisible();
  await page.getByRole("link", { name: "Turn on notifications" }).click();
  await page.getByRole("switch", { name: "Notifications off" }).click();
  await expect(
    page.getByText("Notifications are off. No one gets a text or push notification about new messages."),
  ).toBeHidden();
});

test("banner warns that notifications are failing", async ({ page, server, db }) => {
  orgOf(db).healthItems.push(
    healthItem({ part: "mail", status: "alarm", title: "A mail has waited for 3 min." }),
  );
  await page.goto(server.url);
  await page.getByRole("link", { name: "See why" }).click();
  await expect(page.getByText("A mail has waited for 3 min.")).toBeVisible();
});

test("chat shows who was notified and each delivery result", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const log = page.getByRole("log");
  await expect(log).toContainText(/Dana: delivered \d+:\d\d:\d\d/);
  await expect(log).toContainText(
    "Luis: failed. The number is not registered for texts to the United States (30034)",
  );
  await expect(log).toContainText("Register the sender's brand");
});

test("user sets their availability and sees who else is viewing", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(chatPane(page).locator("header")).toContainText("Luis Ortega is also viewing");
  await page.getByRole("button", { name: "Available" }).click();
  await page.getByRole("menuitem", { name: "Away for 2 hours" }).click();
  await expect(page.getByRole("button", { name: /, Back / })).toBeVisible();
  expect(db.me.away_until).not.toBeNull();
  db.live.teammates = [];
  db.live.broadcastPresence();
  await expect(chatPane(page).locator("header")).not.toContainText("viewing");
  await expect
    .poll(() => db.live.received.filter((frame) => frame.type === "looking").at(-1)?.conversation_id)
    .toBe(tom);
});

/** Faster keystrokes count as typing, not shortcuts. */
const KEY_BY_KEY = { delay: 400 };

test("keyboard shortcuts cover the inbox workflow", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(server.url);
  await expect(page.locator(rows)).toHaveCount(6);
  await page.keyboard.press("j");
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  await page.keyboard.press("j");
  await expect(chatPane(page).locator("h1")).toHaveText(/^Visitor \d{4}$/);
  await page.keyboard.press("k", KEY_BY_KEY);
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  await page.keyboard.press("t");
  await expect(assigneeSection(page)).toContainText("You");
  await page.keyboard.press("1");
  await expect(replyBox(page)).toHaveValue(/\w/);
  await page.keyboard.press("Control+a");
  await page.keyboard.type("On our way. jk/?");
  await page.keyboard.press("Shift+Enter");
  await page.keyboard.type("See you");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("On our way. jk/?\nSee you");
  await page.keyboard.press("Escape");
  await page.keyboard.press("n");
  await expect(page.getByRole("textbox", { name: "Internal note" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(chatPane(page).locator("header")).toContainText("Replied");
  await page.keyboard.press("e");
  await expect(chatPane(page).locator("h1")).toHaveText(/^Visitor \d{4}$/);
  expect(db.find(maria).status).toBe("closed");
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeHidden();
  await page.keyboard.press("g");
  await page.keyboard.press("n", KEY_BY_KEY);
  await expect(page.getByRole("heading", { name: "Mobile Notifications", level: 1 })).toBeVisible();
  await page.keyboard.press("g");
  await page.keyboard.press("c");
  await expect(page.getByRole("heading", { name: "Live Chat", level: 1 })).toBeVisible();
});

test("empty inbox shows the snippet, and an empty search can be cleared", async ({ page, server, db }) => {
  const org = orgOf(db);
  org.installations = [];
  await page.goto(server.url);
  await expect(page.getByText("Chat widget not installed")).toBeVisible();
  await expect(page.getByText("widget.js")).toBeVisible();
  await expectAccessible(page);

  db.startChat("Maria", "Hello");
  await search(page, "xyz");
  await expect(page.getByText("No results")).toBeVisible();
  await page.getByRole("button", { name: "Show all chats" }).click();
  await expect(page.getByRole("link", { name: "Maria" })).toBeVisible();
});

test("list of 10,000 chats is virtualized", async ({ page, server, db }) => {
  for (let i = 0; i < 10_000; i += 1) {
    db.startChat(`Visitor ${i}`, "Hello", { minutesAgo: 20_000 - i });
  }
  await page.goto(server.url);
  const list = page.locator("nav[aria-label$=chats]");
  await expect(list.getByText("Visitor 0", { exact: true })).toBeVisible();
  for (let i = 0; i < 10; i += 1) {
    await list.evaluate((element) => element.scrollTo(0, element.scrollHeight));
    await expect(list.getByText(`Visitor ${50 * (i + 1) + 3}`, { exact: true })).toBeAttached();
  }
  expect(await page.locator(rows).count()).toBeLessThan(60);
});

test("mobile layout shows one pane, with reachable controls and no overflow", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const { maria } = seedChats(db);
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(server.url);
  await page.locator(rows).first().click();
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  await expect(page.getByRole("navigation", { name: "Main" })).toBeHidden();
  const call = page.getByRole("link", { name: "Call (415) 555-2671" });
  await expect(call).toHaveAttribute("href", "tel:+14155552671");
  for (const target of [
    page.getByRole("button", { name: "Send", exact: true }),
    page.getByRole("button", { name: "On my way" }),
  ]) {
    const box = await target.boundingBox();
    expect(box?.height).toBeGreaterThanOrEqual(44);
    expect(box?.y).toBeGreaterThan(370);
  }
  const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(await overflow()).toBe(0);
  await chatPane(page).getByRole("button", { name: "Maria Keller" }).click();
  await expect(page.getByRole("dialog")).toContainText("maria.keller@example.org");
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Back to all chats" }).click();
  await expect(page.locator(rows).first()).toBeVisible();
  expect(await overflow()).toBe(0);
  expect(db.find(maria).seen_by_agent).toBe(1);
});

test("tablet layout fits the customer's name and the actions", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const name = chatPane(page).locator("h1 bdi");
  for (const width of [720, 900, 1180]) {
    await page.setViewportSize({ width, height: 700 });
    await expect(chatPane(page).getByRole("button", { name: "Close" })).toBeInViewport({ ratio: 1 });
    expect(await name.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  }
});

test("chat lists are requested without waiting for the session", async ({ page, server, db }) => {
  db.startChat("Maria", "Hello?");
  const listRequested = page.waitForRequest(/\/api\/v1\/conversations\?needs_answer=true/);
  await page.route("**/api/v1/me", (route) => listRequested.then(() => route.continue()));
  await page.goto(server.url);
  await expect(page.getByRole("link", { name: "Maria" })).toBeVisible();
});

test("more than 99 waiting chats are counted as 99+", async ({ page, server, db }) => {
  for (let number = 0; number < 101; number++) {
    db.startChat(`Customer ${number}`, "Hello?");
  }
  await page.goto(server.url);
  await expect(page.getByText("Needs reply (99+)")).toBeVisible();
  await expect(page).toHaveTitle(/^\(99\+\) /);
});
