/** How the installed app caches chats for offline use, and when it purges them. */
import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { answer, choose, chosen, PDF, photo, send } from "./files.ts";
import { chatOf, expect, expectAccessible, test } from "./fixtures.ts";
import { search } from "./live-chat.ts";
import {
  button,
  install,
  logOut,
  networkIsBack,
  openChat,
  row,
  said,
  storage,
  untilWorkerRuns,
  write,
} from "./offline.ts";

test.use({ serviceWorkers: "allow" });

const banner = (page: Page) => page.getByText(/^You're offline\. Last updated at \d+:\d\d/);

/** Opens the inbox and waits until the chat ending in `lastMessage` is cached. */
async function keep(page: Page, server: FakeAdmin, words: string): Promise<void> {
  await install(page.context());
  await page.goto(`${server.url}/inbox`);
  await untilWorkerRuns(page);
  await expect.poll(() => storage(page)).toContain(`"body":"${words}","created_at"`);
}

test("cached chats show their last update time and accept replies offline", async ({
  page,
  server,
  desk,
}) => {
  const { id } = desk.begins("Ada", "Hello?");
  for (let count = 2; count <= 40; count += 1) desk.visitorSays(id, `Line ${count}`);
  desk.change(id, { visitor_online: true });
  await keep(page, server, "Line 40");
  server.die();
  await page.reload();
  await expect(banner(page)).toBeVisible();
  await row(page, "Ada").click();
  await expect(page.getByRole("log")).toContainText("Line 40");
  await expect(page.getByRole("region", { name: "Chat", exact: true })).not.toContainText("On the website");
  await write(page, "We come at 5.");
  await expect(page.getByText("Waiting for connection")).toBeVisible();
  await page.getByRole("log").evaluate((log) => log.scrollTo(0, 0));
  await expect(page.getByText("Reconnect to see older messages.")).toBeInViewport();
  await expectAccessible(page);
  await search(page, "leak");
  await expect(page.getByRole("region", { name: "Chats" })).toContainText("You're offline.");
  await page.getByRole("link", { name: "Business", exact: true }).click();
  await expect(page.getByRole("main")).toContainText("You're offline.");
  desk.begins("Bob", "Hi");
  server.down = false;
  await expect(page.getByRole("heading", { name: "Business", exact: true, level: 1 })).toBeVisible();
  await expect.poll(() => said(desk, id).at(-1)).toBe("We come at 5.");
  await page.getByRole("link", { name: "Live Chat" }).click();
  await expect(row(page, "Bob")).toBeVisible();
  await expect(banner(page)).toBeHidden();
});

test("messages received just before going offline are cached, even for unopened chats", async ({
  page,
  server,
  desk,
}) => {
  const [ada, bob] = [desk.begins("Ada", "Hello?").id, desk.begins("Bob", "Hi").id];
  await keep(page, server, "Hello?");
  await expect.poll(() => storage(page)).toContain('"body":"Hi","created_at"');
  await row(page, "Ada").click();
  await expect.poll(() => desk.live.received.map(({ type }) => type)).toContain("follow");
  await page.context().route("**/api/v1/conversations**", (route) => route.abort());
  desk.visitorSays(ada, "The gate code is 4711");
  desk.visitorSays(bob, "Come to the back door");
  desk.begins("Cy", "My boiler is cold");
  await expect.poll(() => storage(page)).toContain("My boiler is cold");
  server.die();
  await page.reload();
  await expect(page.getByRole("log")).toContainText("The gate code is 4711");
  await expect(chatOf(page)).not.toContainText("Last message");
  for (const [name, words] of [
    ["Bob", "Come to the back door"],
    ["Cy", "My boiler is cold"],
  ] as const) {
    await row(page, name).click();
    await expect(chatOf(page)).toContainText(`Last message: ${words}`);
  }
});

test("server-only actions are disabled while offline", async ({ page, server, desk }) => {
  const { id } = desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  server.die();
  await page.goto(`${server.url}/inbox/${id}`);
  const buttons = ["Close", "Claim chat", "Assign…", "Edit customer details"].map((name) =>
    button(page, name),
  );
  for (const one of buttons) await expect(one).toBeDisabled();
  await button(page, "More").click();
  await expect(page.getByRole("menuitem", { name: "Assign… Offline" })).toBeDisabled();
  await expect(page.getByRole("menuitem", { disabled: false })).toHaveCount(0);
  await page.keyboard.press("Escape");
  await networkIsBack(page, server);
  for (const one of buttons) await expect(one).toBeEnabled();
});

test("stalled network shows cached chats without marking them seen until the server responds", async ({
  page,
  server,
  desk,
}) => {
  const { id } = desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  const release = server.hold();
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByRole("log")).toContainText("Hello?");
  await expect(banner(page)).toBeVisible();
  // Frames are ordered, so a `seen` frame would have arrived before `typing`.
  await expect(async () => {
    await answer(page).pressSequentially("a");
    expect(desk.live.received.map(({ type }) => type)).toContain("typing");
  }).toPass();
  expect(desk.live.received.map(({ type }) => type)).not.toContain("seen");
  release();
  await expect(banner(page)).toBeHidden();
  await expect.poll(() => desk.find(id).seen_by_agent).toBe(1);
});

test("open app falls back to the cache and checks replies for conflicts", async ({ page, server, desk }) => {
  const { id } = desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  server.die();
  desk.agentSays(id, "We come at 3.", desk.colleague);
  await row(page, "Ada").click();
  await write(page, "We come at 5.");
  await networkIsBack(page, server);
  await expect(page.getByText("Luis Ortega already replied: We come at 3.")).toBeVisible();
});

test("uncached photo shows a placeholder and loads on reconnect", async ({ page, server, desk }) => {
  const sink = await photo(page);
  const { id } = desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  await row(page, "Ada").click();
  await choose(page, sink);
  await expect(chosen(page)).toHaveCount(1);
  await answer(page).fill("Like this?");
  await send(page);
  await expect.poll(() => storage(page)).toContain('"small_url":"');
  server.die();
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByText("Reconnect to view this photo.")).toBeVisible();
  await networkIsBack(page, server);
  await expect(page.getByRole("img", { name: "Your photo" })).toBeVisible();
});

test("caches the 50 latest open chats and refetches only changed ones", async ({ page, server, desk }) => {
  const ids = Array.from(
    { length: 52 },
    (_, age) => desk.begins(`Name ${age}.`, `Words ${age}`, { minutesAgo: age }).id,
  );
  desk.change(ids[0] ?? "", { status: "closed" });
  await keep(page, server, "Words 50");
  expect(await storage(page)).not.toMatch(/Name (0|51)\./);
  desk.visitorSays(ids[1] ?? "", "More");
  await expect.poll(() => storage(page)).toContain('"body":"More","created_at"');
  expect(server.requests.filter((request) => request.includes("/messages"))).toHaveLength(51);
});

test("regular browser tab doesn't cache chats", async ({ page, server, desk }) => {
  await openChat(page, server, desk.begins("Ada", "Hello?").id);
  await write(page, "Yes");
  await expect(page.getByRole("log")).toContainText("Sent");
  await expect.poll(() => storage(page)).not.toMatch(/Ada|Hello|Dana/);
});

const ENDS: Record<string, (page: Page, server: FakeAdmin, id: string) => Promise<unknown>> = {
  "when the chat is deleted": async (_, { desk }, id) => {
    desk.conversations.delete(id);
    desk.live.tell({ type: "deleted", conversation_id: id });
  },
  "when the session ends": async (_, { desk }) => {
    desk.loggedIn = false;
    desk.live.closeAll(4401);
  },
  "when the session has ended in the cellar": async (page, server) => {
    server.die();
    await page.reload();
    await expect(banner(page)).toBeVisible();
    server.desk.loggedIn = false;
    server.down = false;
    await expect(page.getByRole("heading", { name: "Log in to Deskbell" })).toBeVisible();
  },
  "when another user is logged in": async (page, { desk }) => {
    desk.me = { ...desk.me, id: randomUUID(), name: "Ben" };
    // Otherwise the chat would be cached again for the new user.
    await page.context().route("**/api/v1/conversations?*", (route) => route.abort());
    await page.reload();
  },
  "after 7 days": async (page, server) => {
    server.die();
    await page.clock.setSystemTime(Date.now() + 7.01 * 86_400_000);
    await page.reload();
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
  },
};

for (const [when, end] of Object.entries(ENDS))
  test(`cache is purged ${when}`, async ({ page, server, desk }) => {
    const { id } = desk.begins("Ada", "Hello?");
    await keep(page, server, "Hello?");
    await end(page, server, id);
    await expect.poll(() => storage(page)).not.toMatch(/Ada|Hello/);
  });

test("logout warns about unsent replies, requires a network, and clears storage", async ({
  page,
  server,
  desk,
}) => {
  const { id } = desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  await page.context().route("**/messages", (route) => route.abort());
  await row(page, "Ada").click();
  await choose(page, PDF);
  await expect(chosen(page)).toHaveCount(1);
  await write(page, "Unsent");
  await answer(page).fill("Begun");
  server.die();
  await logOut(page);
  await button(page, "Log out").click();
  await expect(page.getByRole("dialog", { name: "Log out without sending?" })).toContainText(
    "You can't log out while offline.",
  );
  for (const kept of ["Hello?", "Unsent", "Begun", "Quote.pdf"]) expect(await storage(page)).toContain(kept);
  server.down = false;
  await button(page, "Log out").click();
  await expect(page.getByRole("heading", { name: "Log in to Deskbell" })).toBeVisible();
  await expect.poll(() => storage(page)).toBe("[{},{}]");
  expect(said(desk, id)).toEqual(["Hello?"]);
});

test("offline logout shows an error when no replies are queued", async ({ page, server, desk }) => {
  desk.begins("Ada", "Hello?");
  await keep(page, server, "Hello?");
  server.die();
  await logOut(page);
  await expect(page.getByText("Couldn't log out").first()).toBeVisible();
  await expect(row(page, "Ada")).toBeVisible();
});
