/** How the installed app caches chats for offline use, and when it purges them. */
import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { button } from "../buttons.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { chooseFiles, draftAttachments, makePhoto, PDF, send } from "./attachment-helpers.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { chatRow, replyBox, search } from "./live-chat-helpers.ts";
import {
  dumpStorage,
  emulateStandaloneDisplay,
  logOut,
  messageBodies,
  openChat,
  restoreNetwork,
  sendReplies,
  waitForServiceWorker,
} from "./offline-helpers.ts";

test.use({ serviceWorkers: "allow" });

const banner = (page: Page) => page.getByText(/^You're offline\. Last updated at \d+:\d\d/);

/** Opens the inbox and waits until the chat ending in `lastMessage` is cached. */
async function primeCache(page: Page, server: FakeAdmin, lastMessage: string): Promise<void> {
  await emulateStandaloneDisplay(page.context());
  await page.goto(`${server.url}/inbox`);
  await waitForServiceWorker(page);
  await expect.poll(() => dumpStorage(page)).toContain(`"body":"${lastMessage}","created_at"`);
}

test("cached chats show their last update and accept replies offline", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  for (let count = 2; count <= 40; count += 1) {
    db.addVisitorMessage(id, `Line ${count}`);
  }
  db.update(id, { visitor_online: true });
  await primeCache(page, server, "Line 40");
  server.crash();
  await page.reload();
  await expect(banner(page)).toBeVisible();
  await chatRow(page, "Ada").click();
  await expect(page.getByRole("log")).toContainText("Line 40");
  await expect(page.getByRole("region", { name: "Chat", exact: true })).not.toContainText("On the website");
  await sendReplies(page, "We come at 5.");
  await expect(page.getByText("Waiting for connection")).toBeVisible();
  await page.getByRole("log").evaluate((log) => log.scrollTo(0, 0));
  await expect(page.getByText("Reconnect to see older messages.")).toBeInViewport();
  await expectAccessible(page);
  await search(page, "leak");
  await expect(page.getByRole("region", { name: "Chats" })).toContainText("You're offline.");
  await page.getByRole("link", { name: "Business", exact: true }).click();
  await expect(page.getByRole("main")).toContainText("You're offline.");
  db.startChat("Bob", "Hi");
  server.down = false;
  await expect(page.getByRole("heading", { name: "Business", exact: true, level: 1 })).toBeVisible();
  await expect.poll(() => messageBodies(db, id).at(-1)).toBe("We come at 5.");
  await page.getByRole("link", { name: "Live Chat" }).click();
  await expect(chatRow(page, "Bob")).toBeVisible();
  await expect(banner(page)).toBeHidden();
});

test("last messages before going offline are cached, even if unopened", async ({ page, server, db }) => {
  const ada = db.startChat("Ada", "Hello?").id;
  const bob = db.startChat("Bob", "Hi").id;
  await primeCache(page, server, "Hello?");
  await expect.poll(() => dumpStorage(page)).toContain('"body":"Hi","created_at"');
  await chatRow(page, "Ada").click();
  await expect.poll(() => db.live.received.map(({ type }) => type)).toContain("follow");
  await page.context().route("**/api/v1/conversations**", (route) => route.abort());
  db.addVisitorMessage(ada, "The gate code is 4711");
  db.addVisitorMessage(bob, "Come to the back door");
  db.startChat("Cy", "My boiler is cold");
  await expect.poll(() => dumpStorage(page)).toContain("My boiler is cold");
  server.crash();
  await page.reload();
  await expect(page.getByRole("log")).toContainText("The gate code is 4711");
  await expect(chatPane(page)).not.toContainText("Last message");
  for (const [name, lastMessage] of [
    ["Bob", "Come to the back door"],
    ["Cy", "My boiler is cold"],
  ] as const) {
    await chatRow(page, name).click();
    await expect(chatPane(page)).toContainText(`Last message: ${lastMessage}`);
  }
});

test("server-only actions are disabled while offline", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  server.crash();
  await page.goto(`${server.url}/inbox/${id}`);
  const buttons = ["Close", "Claim chat", "Assign…", "Add a number"].map((name) => button(page, name));
  for (const control of buttons) {
    await expect(control).toBeDisabled();
  }
  await button(page, "More").click();
  await expect(page.getByRole("menuitem", { name: "Assign… Offline" })).toBeDisabled();
  await expect(page.getByRole("menuitem", { disabled: false })).toHaveCount(0);
  await page.keyboard.press("Escape");
  await restoreNetwork(page, server);
  for (const control of buttons) {
    await expect(control).toBeEnabled();
  }
});

test("stalled network shows cached chats and delays marking them seen", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  const release = server.hold();
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByRole("log")).toContainText("Hello?");
  await expect(banner(page)).toBeVisible();
  // Frames are ordered, so a `seen` frame would have arrived before `typing`.
  await expect(async () => {
    await replyBox(page).pressSequentially("a");
    expect(db.live.received.map(({ type }) => type)).toContain("typing");
  }).toPass();
  expect(db.live.received.map(({ type }) => type)).not.toContain("seen");
  release();
  await expect(banner(page)).toBeHidden();
  await expect.poll(() => db.find(id).seen_by_agent).toBe(1);
});

test("open app falls back to the cache and checks replies for conflicts", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  server.crash();
  db.addAgentReply(id, "We come at 3.", db.teammate);
  await chatRow(page, "Ada").click();
  await sendReplies(page, "We come at 5.");
  await restoreNetwork(page, server);
  await expect(page.getByText("Luis Ortega already replied: We come at 3.")).toBeVisible();
});

test("uncached photo shows a placeholder and loads on reconnect", async ({ page, server, db }) => {
  const sink = await makePhoto(page);
  const { id } = db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  await chatRow(page, "Ada").click();
  await chooseFiles(page, sink);
  await expect(draftAttachments(page)).toHaveCount(1);
  await replyBox(page).fill("Like this?");
  await send(page);
  await expect.poll(() => dumpStorage(page)).toContain('"small_url":"');
  server.crash();
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByText("Reconnect to view this photo.")).toBeVisible();
  await restoreNetwork(page, server);
  await expect(page.getByRole("img", { name: "Your photo" })).toBeVisible();
});

test("caches the 50 latest open chats and refetches only changed ones", async ({ page, server, db }) => {
  const ids = Array.from(
    { length: 52 },
    (_, age) => db.startChat(`Name ${age}.`, `Words ${age}`, { minutesAgo: age }).id,
  );
  db.update(ids[0] ?? "", { status: "closed" });
  await primeCache(page, server, "Words 50");
  expect(await dumpStorage(page)).not.toMatch(/Name (0|51)\./);
  db.addVisitorMessage(ids[1] ?? "", "More");
  await expect.poll(() => dumpStorage(page)).toContain('"body":"More","created_at"');
  expect(server.requests.filter((request) => request.includes("/messages"))).toHaveLength(51);
});

test("regular browser tab doesn't cache chats", async ({ page, server, db }) => {
  await openChat(page, server, db.startChat("Ada", "Hello?").id);
  await sendReplies(page, "Yes");
  await expect(page.getByRole("log")).toContainText("Not seen");
  await expect.poll(() => dumpStorage(page)).not.toMatch(/Ada|Hello|Dana/);
});

const PURGE_TRIGGERS: Record<string, (page: Page, server: FakeAdmin, id: string) => Promise<unknown>> = {
  "when the chat is deleted": async (_, { db }, id) => {
    db.conversations.delete(id);
    db.live.broadcast({ type: "deleted", conversation_id: id });
  },
  "when the session ends": async (_, { db }) => {
    db.loggedIn = false;
    db.live.closeAll(4401);
  },
  "when the session ended while offline": async (page, server) => {
    server.crash();
    await page.reload();
    await expect(banner(page)).toBeVisible();
    server.db.loggedIn = false;
    server.down = false;
    await expect(page.getByRole("heading", { name: "Log in to Deskbell" })).toBeVisible();
  },
  "when another user is logged in": async (page, { db }) => {
    db.me = { ...db.me, id: randomUUID(), name: "Ben" };
    // Otherwise the chat would be cached again for the new user.
    await page.context().route("**/api/v1/conversations?*", (route) => route.abort());
    await page.reload();
  },
  "after 7 days": async (page, server) => {
    server.crash();
    await page.clock.setSystemTime(Date.now() + 7.01 * 86_400_000);
    await page.reload();
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
  },
};

for (const [when, trigger] of Object.entries(PURGE_TRIGGERS)) {
  test(`cache is purged ${when}`, async ({ page, server, db }) => {
    const { id } = db.startChat("Ada", "Hello?");
    await primeCache(page, server, "Hello?");
    await trigger(page, server, id);
    await expect.poll(() => dumpStorage(page)).not.toMatch(/Ada|Hello/);
  });
}

test("logout warns of unsent replies, fails offline, and clears storage", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  await page.context().route("**/messages", (route) => route.abort());
  await chatRow(page, "Ada").click();
  await chooseFiles(page, PDF);
  await expect(draftAttachments(page)).toHaveCount(1);
  await sendReplies(page, "Unsent");
  await replyBox(page).fill("Begun");
  server.crash();
  await logOut(page);
  await button(page, "Log out").click();
  await expect(page.getByRole("dialog", { name: "Log out without sending?" })).toContainText(
    "You can't log out while offline.",
  );
  for (const text of ["Hello?", "Unsent", "Begun", "Quote.pdf"]) {
    expect(await dumpStorage(page)).toContain(text);
  }
  server.down = false;
  await button(page, "Log out").click();
  await expect(page.getByRole("heading", { name: "Log in to Deskbell" })).toBeVisible();
  await expect.poll(() => dumpStorage(page)).toBe("[{},{}]");
  expect(messageBodies(db, id)).toEqual(["Hello?"]);
});

test("offline logout shows an error when no replies are queued", async ({ page, server, db }) => {
  db.startChat("Ada", "Hello?");
  await primeCache(page, server, "Hello?");
  server.crash();
  await logOut(page);
  await expect(page.getByText("Couldn't log out").first()).toBeVisible();
  await expect(chatRow(page, "Ada")).toBeVisible();
});
