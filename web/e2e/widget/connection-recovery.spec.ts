import { expect, test } from "../widget-fixtures.ts";

test.beforeEach(async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("first");
  await expect(page.locator(".who")).toContainText("Dana");
});

test("server restart doesn't lose or duplicate messages", { tag: "@quick" }, async ({
  server,
  visitor,
  page,
}) => {
  server.crash();
  await visitor.send("second");
  await visitor.waitFor(page.getByText("Not sent"));
  await visitor.waitFor(page.getByText("No connection."));
  await expect(page.getByText("Contact us another way")).toBeVisible();
  server.chat.addAgentReply("written while you were away");
  server.down = false;
  await visitor.catchUpWith(server.chat);
  await expect(page.getByText("No connection.")).toBeHidden();
  expect(server.chat.log.map(({ body }) => body)).toEqual(["first", "written while you were away", "second"]);
});

test("widget catches up after an hour offline", async ({ server, page, context, visitor }) => {
  await context.setOffline(true);
  server.chat.terminateSockets();
  for (let i = 0; i < 30; i += 1) {
    server.chat.addAgentReply(`news ${i}`);
  }
  await page.clock.runFor("05:00");
  await page.clock.fastForward("55:00");
  await context.setOffline(false);
  await visitor.catchUpWith(server.chat);
  expect((await visitor.bubbles()).slice(1)).toEqual(Array.from({ length: 30 }, (_, i) => `news ${i}`));
});

test("widget recovers from a half-open socket after overnight sleep", async ({ server, page, visitor }) => {
  const session = await page.context().newCDPSession(page);
  await session.send("Page.setWebLifecycleState", { state: "frozen" });
  server.chat.blackholeSockets();
  server.chat.addAgentReply("good night");
  server.chat.addAgentReply("good morning");
  await session.send("Page.setWebLifecycleState", { state: "active" });
  // Overdue timers fire once, as they do after waking from sleep.
  await page.clock.fastForward("08:00:00");
  await visitor.send("I am awake");
  await page.clock.runFor(1_000);
  await expect(page.locator(".bubble")).toHaveText(["first", "good night", "good morning", "I am awake"]);
  expect(server.chat.log.length).toBe(4);
});

test("background tab detects waking from sleep", async ({ server, page }) => {
  await page.evaluate(() => void Object.defineProperty(document, "hidden", { value: true }));
  server.chat.blackholeSockets();
  server.chat.addAgentReply("good morning");
  await page.clock.fastForward("08:00:00");
  await expect(page.locator(".bubble")).toHaveText(["first", "good morning"]);
});

test("stalled connection doesn't lose or duplicate messages", async ({ server, page, visitor }) => {
  server.chat.hold();
  await visitor.send("second");
  await visitor.send("third");
  server.chat.addAgentReply("are you there?");
  await expect.poll(() => server.chat.log.length).toBeGreaterThan(2);
  for (let i = 0; i < 6; i += 1) {
    await page.clock.runFor(20_000);
  }
  server.chat.release();
  await visitor.catchUpWith(server.chat);
  const messages = await visitor.bubbles();
  expect([...messages].sort()).toEqual(["are you there?", "first", "second", "third"]);
  expect(messages.indexOf("second")).toBeLessThan(messages.indexOf("third"));
});

test("blocked WebSockets fall back to HTTP without duplicates", async ({ server, page, visitor }) => {
  server.chat.blockSockets = true;
  server.chat.terminateSockets();
  await page.clock.runFor(2_000);
  server.responsesToDrop = 100;
  await visitor.send("second");
  server.chat.addAgentReply("third");
  await visitor.catchUpWith(server.chat);
  await expect(page.locator(".trouble")).toBeHidden();
  server.chat.addAgentReply("fourth");
  await visitor.reload();
  await visitor.catchUpWith(server.chat);
  expect((await visitor.bubbles()).sort()).toEqual(["first", "fourth", "second", "third"]);
});

test("Retry sends once, keeps focus, and has an accessible result", async ({ server, visitor, page }) => {
  server.crash();
  await visitor.send("second");
  const retry = page.getByRole("button", { name: "Retry" });
  await visitor.waitFor(retry);
  await retry.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Sending…" })).toBeFocused();
  await visitor.waitFor(retry);
  await expect(retry).toBeFocused();
  server.down = false;
  await page.keyboard.press("Enter");
  await expect(page.locator(".trouble")).toBeHidden();
  await expect(visitor.composer).toBeFocused();
  await expect.poll(() => page.getByRole("log").ariaSnapshot()).toMatch(/second.*· Sent/s);
  expect(server.chat.log.map(({ body }) => body)).toEqual(["first", "second"]);
});

test("epoch change refetches the whole conversation", async ({ server, visitor, page }) => {
  server.chat.addAgentReply("lost with the disk");
  await expect(page.locator(".bubble")).toHaveCount(2);
  server.chat.log.pop();
  server.chat.epoch = "second";
  server.chat.addAgentReply("written after the restore");
  server.chat.closeSockets(1012);
  await visitor.catchUpWith(server.chat);
});

test("two tabs share one conversation", async ({ server, visitor, page, context }) => {
  const other = await context.newPage();
  await other.goto(`${server.url}/demo`);
  await other.locator("deskbell-chat .at > button").click();
  await expect(other.locator(".bubble")).toHaveText(["first"]);
  await visitor.send("from the first tab");
  await other.locator(".composer textarea").fill("from the second tab");
  await other.keyboard.press("Enter");
  server.chat.addAgentReply("to both");
  for (const tab of [page, other]) {
    await expect(tab.locator(".bubble")).toHaveCount(4);
  }
  expect(await other.locator(".bubble").allTextContents()).toEqual(await visitor.bubbles());
  expect(new Set(server.chat.log.map(({ body }) => body)).size).toBe(4);
});

test("reload during a send stores the message once", async ({ server, visitor, page }) => {
  server.crash();
  await visitor.send("second");
  await expect(page.locator(".bubble")).toHaveCount(2);
  server.down = false;
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveText(["first", "second"]);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  expect(server.chat.log.length).toBe(2);
});
