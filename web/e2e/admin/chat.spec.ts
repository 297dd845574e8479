import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { ago } from "../fake/admin/db.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { XSS_PAYLOADS } from "../xss-payloads.ts";
import { chatPane, expect, test } from "./fixtures.ts";
import { bubbles, noteButton, replyBox } from "./live-chat-helpers.ts";
import { expectNoXss } from "./page-helpers.ts";
import { seedChats } from "./sample-data.ts";

const noteBox = (page: Page) => page.getByRole("textbox", { name: "Internal note" });

test("reply is sent and marked seen, and incoming messages are announced once", {
  tag: "@quick",
}, async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(bubbles(page)).toHaveText(["Hello?"]);
  await expect.poll(() => db.find(id).seen_by_agent).toBe(1);
  await replyBox(page).fill("Hello Maria!\nHow can we help?");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByRole("log")).toContainText("Not seen");
  await expect(replyBox(page)).toHaveValue("");
  await expect(replyBox(page)).toBeFocused();
  expect(db.live.received.some(({ type }) => type === "typing")).toBe(true);

  db.markSeenByVisitor(id);
  await expect(page.getByRole("log")).toContainText("Seen");
  // The typing indicator expires after a few seconds, so resend until it's visible.
  const typing = page.getByText("Maria is typing…");
  await expect
    .poll(() => {
      db.sendVisitorTyping(id);
      return typing.isVisible();
    })
    .toBe(true);
  db.addVisitorMessage(id, "The tap drips.");
  await expect(bubbles(page)).toHaveText(["Hello?", "Hello Maria!\nHow can we help?", "The tap drips."]);
  await expect(typing).toBeHidden();
  await expect(page.locator("[aria-live=polite] p", { hasText: "The tap drips." })).toHaveCount(1);
});

test("server crash doesn't lose, duplicate, or reorder replies", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(bubbles(page)).toHaveCount(1);
  server.crash();
  for (const text of ["one", "two", "three"]) {
    await replyBox(page).fill(text);
    await page.keyboard.press("Control+Enter");
  }
  await expect(page.getByText("Waiting for connection").first()).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText("Reconnecting…", { exact: false })).toBeVisible();
  await page.goto("about:blank");
  db.addVisitorMessage(id, "Are you there?");
  server.down = false;
  await page.goto(`${server.url}/inbox/${id}`);
  await page.getByRole("button", { name: "Send anyway" }).click();
  await expect
    .poll(() => db.messagesOf(id).map(({ body }) => body))
    .toEqual(["Hello?", "Are you there?", "one", "two", "three"]);
  await expect(bubbles(page)).toHaveText(["Hello?", "Are you there?", "one", "two", "three"]);
});

test("rejected reply can be edited and resent", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(bubbles(page)).toHaveCount(1);
  // Replying also claims the chat, and either request may come first.
  const reply = `POST /api/v1/conversations/${id}/messages`;
  server.stubs.set(reply, problem("long_reply"));
  await replyBox(page).fill("Go away");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByText("Not sent: A message can't be longer than 4,000 characters.")).toBeVisible();
  server.stubs.delete(reply);
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await expect(replyBox(page)).toHaveValue("Go away");
  await replyBox(page).fill("Good morning");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByRole("log")).toContainText("Not seen");
  expect(db.messagesOf(id).map(({ body }) => body)).toEqual(["Hello?", "Good morning"]);
});

test("chat resyncs after a database restore", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "1");
  db.addVisitorMessage(id, "lost 2");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(bubbles(page)).toHaveText(["1", "lost 2"]);
  db.rollBackTo(id, 1);
  db.live.closeAll(1012);
  await expect(bubbles(page)).toHaveText(["1"], { timeout: 15_000 });
  db.addVisitorMessage(id, "new 2");
  await expect(bubbles(page)).toHaveText(["1", "new 2"]);
});

test("each chat keeps its own draft across a reload", async ({ page, server, db }) => {
  const maria = db.startChat("Maria", "Hello?", { minutesAgo: 2 }).id;
  const tom = db.startChat("Tom", "Hi", { minutesAgo: 1 }).id;
  await page.goto(`${server.url}/inbox/${maria}`);
  await replyBox(page).fill("For Maria");
  await noteButton(page).click();
  await page.getByRole("textbox", { name: "Internal note" }).fill("Call back");
  await page.keyboard.press("Escape");
  await page.keyboard.press("j");
  await expect(chatPane(page).locator("h1")).toHaveText("Tom");
  await replyBox(page).fill("For Tom");
  await page.reload();
  await expect(replyBox(page)).toHaveValue("For Tom");
  await expect(page.locator("nav[aria-label$=chats] a", { hasText: "Draft" })).toHaveCount(2);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(page.getByRole("textbox", { name: "Internal note" })).toHaveValue("Call back");
  await noteButton(page).click();
  await expect(replyBox(page)).toHaveValue("For Maria");
  expect(db.messagesOf(tom)).toHaveLength(1);
});

test("two tabs preserve each other's queued replies and drafts", async ({ page, server, db, context }) => {
  const maria = db.startChat("Maria", "Hello?").id;
  const tom = db.startChat("Tom", "Hi").id;
  const other = await context.newPage();
  await page.goto(`${server.url}/inbox/${maria}`);
  await other.goto(`${server.url}/inbox/${tom}`);
  for (const item of [page, other]) {
    await expect(bubbles(item)).toHaveCount(1);
  }
  server.crash();
  for (const item of [other, page]) {
    await replyBox(item).fill("On our way");
    await item.keyboard.press("Control+Enter");
    await replyBox(item).fill("Begun");
  }
  await other.close();
  server.down = false;
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(replyBox(page)).toHaveValue("Begun");
  for (const id of [maria, tom]) {
    await expect.poll(() => db.messagesOf(id).map(({ body }) => body)).toContainEqual("On our way");
  }
  await expect(page.getByText("Sending…")).toHaveCount(0);
  expect([maria, tom].map((id) => db.messagesOf(id).length)).toEqual([2, 2]);
});

test("composer grows with its text, even without field-sizing support", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await replyBox(page).fill("1\n2\n3\n4\n5");
  const overflowHeight = () =>
    replyBox(page).evaluate((field) => {
      field.style.setProperty("field-sizing", "fixed");
      return field.scrollHeight - field.clientHeight;
    });
  expect(await overflowHeight()).toBe(0);
  const height = async () => (await replyBox(page).boundingBox())?.height;
  const before = await height();
  await replyBox(page).fill("1");
  expect(await height()).toBeLessThan(before ?? 0);
});

test("internal note isn't sent to the customer", { tag: "@quick" }, async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(bubbles(page)).toHaveCount(1);
  await page.keyboard.press("Escape");
  await page.keyboard.press("n");
  await page.keyboard.type("Pays late");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByRole("log")).toContainText("internal note");
  await expect(noteBox(page)).toHaveValue("");
  expect(db.messagesOf(id)).toHaveLength(1);
});

test("text typed while a note is saving is preserved", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  const { promise: held, resolve: save } = Promise.withResolvers<void>();
  await page.route("**/notes", async (route) => {
    await held;
    await route.continue();
  });
  await noteButton(page).click();
  await noteBox(page).fill("Pays late");
  await page.keyboard.press("Control+Enter");
  await page.keyboard.type("Calls often");
  await noteButton(page).click();
  await replyBox(page).fill("Half an ans");
  save();
  await expect(page.getByRole("log")).toContainText("Pays late");
  await expect(replyBox(page)).toHaveValue("Half an ans");
  await noteButton(page).click();
  await expect(noteBox(page)).toHaveValue("Calls often");
});

test("note is saved once despite a lost response and stays editable", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  const notes = () =>
    (db.activity.get(id) ?? []).flatMap((item) => (item.type === "note" ? [item.note.body] : []));
  let lost = 0;
  // Avoid `times`: it stops all interception just as the page requests the toast chunk.
  await page.route("**/notes", async (route) => {
    lost += 1;
    if (lost > 2) {
      return route.continue();
    }
    await route.fetch();
    await route.abort();
  });
  await page.goto(`${server.url}/inbox/${id}`);
  // This button loads late and shifts the note button.
  await expect(page.getByRole("button", { name: "Photo, video, or file" })).toBeVisible();
  const save = page.getByRole("button", { name: "Save note" });
  await noteButton(page).click();
  await noteBox(page).fill("Pays late");
  await save.click();
  await expect(page.getByText("Couldn't save the note").first()).toBeVisible();
  await page.reload();
  await save.click();
  await expect(page.getByText("Couldn't save the note").first()).toBeVisible();
  expect(notes()).toEqual(["Pays late"]);
  await noteBox(page).fill("Pays late, but pays");
  await save.click();
  await expect(noteBox(page)).toHaveValue("");
  expect(notes()).toEqual(["Pays late", "Pays late, but pays"]);
});

test("10,000-message chat opens at the end and loads history on scroll", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "message 1", { minutesAgo: 20_000 });
  for (let i = 2; i <= 10_000; i += 1) {
    db.addVisitorMessage(id, `message ${i}`, ago(20_000 - i));
  }
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByText("message 10000", { exact: true }).first()).toBeVisible();
  const log = page.getByRole("log");
  const scrolledTo = async () => {
    await log.evaluate((element) => element.scrollTo(0, 0));
    return Number((await bubbles(page).first().textContent())?.replace("message ", ""));
  };
  await expect.poll(scrolledTo).toBeLessThan(9_500);
  await expect(page.getByText("Loading older messages…")).toBeHidden();
  expect(await bubbles(page).count()).toBeLessThan(60);
  await expect(page.getByRole("button", { name: "Latest" })).toBeVisible();
  // New messages must not move the scroll position.
  const first = await log.locator("[class*=bubble]").nth(10).textContent();
  db.addVisitorMessage(id, "message 10001");
  await expect(page.locator("[aria-live=polite]", { hasText: "message 10001" })).toBeAttached();
  await expect(log.getByText(first ?? "", { exact: true })).toBeInViewport();
  await page.getByRole("button", { name: "Latest" }).click();
  await expect(log.getByText("message 10001", { exact: true })).toBeInViewport();
});

test("user content renders as plain text", { tag: "@quick" }, async ({ page, server, db }) => {
  db.quickReplies.replies = XSS_PAYLOADS.map((text) => ({ id: randomUUID(), title: text, body: text }));
  for (const [index, text] of XSS_PAYLOADS.entries()) {
    const minutesAgo = 60 - index;
    const contact = { page_url: text, email: text, phone: text, locale: text };
    const { id } = db.startChat(text, text, { ...contact, minutesAgo });
    const note = { client_note_id: randomUUID(), author: { id: randomUUID(), name: text }, body: text };
    db.recordActivity(id, {
      type: "note",
      note: { ...note, id: randomUUID(), created_at: ago(minutesAgo) },
    });
  }
  await page.goto(server.url);
  for (const [index, text] of XSS_PAYLOADS.entries()) {
    await page.locator("nav[aria-label$=chats] a").nth(index).click();
    await expect(bubbles(page).first()).toHaveText(text);
    // The message and the note, each with its author.
    await expect(page.getByRole("log").getByText(text, { exact: true })).toHaveCount(4);
    await expect(page.locator("main a[href^='javascript:'], main img, main script, main iframe")).toHaveCount(
      0,
    );
  }
  for (const [index, text] of XSS_PAYLOADS.entries()) {
    await replyBox(page).fill("/");
    await chatPane(page).getByRole("option").nth(index).click();
    await expect(replyBox(page), `${index}`).toHaveValue(text);
    await replyBox(page).fill("");
  }
  await expectNoXss(page);
});

test("expired session redirects to login and keeps the draft", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await replyBox(page).fill("Half an ans");
  db.loggedIn = false;
  db.live.closeAll(4401);
  await expect(page).toHaveURL(/\/login\?next=/);
  await page.getByLabel("Email").fill(db.me.email);
  await page.getByLabel("Password").fill(db.password);
  await page.keyboard.press("Enter");
  await expect(replyBox(page)).toHaveValue("Half an ans");
});

test("latest message stays visible on resize unless the user scrolled up", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  const latest = page.getByRole("button", { name: "Latest" });
  const end = page.getByText("Tomorrow works. Do I need to be there");
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(replyBox(page)).toBeVisible();
  for (const height of [800, 480, 800]) {
    await page.setViewportSize({ width: 1280, height });
    await expect(page.getByRole("log").locator(end)).toBeInViewport({ ratio: 1 });
    await expect(latest).toBeHidden();
  }
  await page.setViewportSize({ width: 1280, height: 480 });
  await page.getByRole("log").hover();
  await page.mouse.wheel(0, -400);
  await expect(latest).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 440 });
  await expect(latest).toBeVisible();
});

test("reduced motion disables smooth scrolling and animations", async ({ page, server, db }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize({ width: 1100, height: 800 });
  const { id } = db.startChat("Maria", "message 1");
  for (let i = 2; i <= 60; i += 1) {
    db.addVisitorMessage(id, `message ${i}`);
  }
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log.getByText("message 60", { exact: true })).toBeInViewport();
  await log.evaluate((element) => element.scrollTo(0, 0));
  await expect(log.getByText("message 1", { exact: true })).toBeInViewport();
  const firstStep = log.evaluate(
    (element) =>
      new Promise<number>((resolve) => {
        const left = () => element.scrollHeight - element.clientHeight - element.scrollTop;
        const wait = () => element.addEventListener("scroll", () => resolve(left()), { once: true });
        addEventListener("click", wait, { capture: true, once: true });
      }),
  );
  await page.getByRole("button", { name: "Latest" }).click();
  expect(await firstStep).toBeLessThan(100);
  await chatPane(page).getByRole("button", { name: "Maria" }).click();
  await expect(page.getByRole("dialog")).toBeVisible();
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});
