import { expect, test } from "../fixtures.ts";

test.beforeEach(async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.begin("first");
  await expect(page.locator(".who")).toContainText("Dana");
});

test("server restart doesn't lose or duplicate messages", { tag: "@quick" }, async ({
  server,
  visitor,
  page,
}) => {
  server.die();
  await visitor.say("second");
  await visitor.waitFor(page.getByText("Not sent"));
  await visitor.waitFor(page.getByText("No connection."));
  await expect(page.getByText("Contact us another way")).toBeVisible();
  server.chat.agentSays("written while you were away");
  server.down = false;
  await visitor.catchUpWith(server.chat);
  await expect(page.getByText("No connection.")).toBeHidden();
  expect(server.chat.log.map(({ body }) => body)).toEqual(["first", "written while you were away", "second"]);
});

test("widget catches up after an hour offline", async ({ server, page, context, visitor }) => {
  await context.setOffline(true);
  server.chat.cutSockets();
  for (let i = 0; i < 30; i += 1) server.chat.agentSays(`news ${i}`);
  await page.clock.runFor("05:00");
  await page.clock.fastForward("55:00");
  await context.setOffline(false);
  await visitor.catchUpWith(server.chat);
  expect((await visitor.bubbles()).slice(1)).toEqual(Array.from({ length: 30 }, (_, i) => `news ${i}`));
});

test("widget recovers from a half-open socket after overnight sleep", async ({ server, page, visitor }) => {
  const session = await page.context().newCDPSession(page);
  await session.send("Page.setWebLifecycleState", { state: "frozen" });
  server.chat.loseSockets();
  server.chat.agentSays("good night");
  server.chat.agentSays("good morning");
  await session.send("Page.setWebLifecycleState", { state: "active" });
  // Overdue timers fire once, as they do after waking from sleep.
  await page.clock.fastForward("08:00:00");
  await visitor.say("I am awake");
  await page.clock.runFor(1_000);
  await expect(page.locator(".bubble")).toHaveText(["first", "good night", "good morning", "I am awake"]);
  expect(server.chat.log.length).toBe(4);
});

test("background tab detects waking from sleep", async ({ server, page }) => {
  await page.evaluate(() => void Object.defineProperty(document, "hidden", { value: true }));
  server.chat.loseSockets();
  server.chat.agentSays("good morning");
  await page.clock.fastForward("08:00:00");
  await expect(page.locator(".bubble")).toHaveText(["first", "good morning"]);
});

test("stalled connection doesn't lose or duplicate messages", async ({ server, page, visitor }) => {
  server.chat.hold();
  await visitor.say("second");
  await visitor.say("third");
  server.chat.agentSays("are you there?");
  await expect.poll(() => server.chat.log.length).toBeGreaterThan(2);
  for (let i = 0; i < 6; i += 1) await page.clock.runFor(20_000);
  server.chat.release();
  await visitor.catchUpWith(server.chat);
  const said = await visitor.bubbles();
  expect([...said].sort()).toEqual(["are you there?", "first", "second", "third"]);
  expect(said.indexOf("second")).toBeLessThan(said.indexOf("third"));
});

test("messages fall back to HTTP without duplicates when WebSockets are blocked", async ({
  server,
  page,
  visitor,
}) => {
  server.chat.withoutSockets = true;
  server.chat.cutSockets();
  await page.clock.runFor(2_000);
  server.lostAnswers = 100;
  await visitor.say("second");
  server.chat.agentSays("third");
  await visitor.catchUpWith(server.chat);
  await expect(page.locator(".trouble")).toBeHidden();
  server.chat.agentSays("fourth");
  await visitor.reload();
  await visitor.catchUpWith(server.chat);
  expect((await visitor.bubbles()).sort()).toEqual(["first", "fourth", "second", "third"]);
});

test("Retry sends once, keeps focus, and exposes the result to screen readers", async ({
  server,
  visitor,
  page,
}) => {
  server.die();
  await visitor.say("second");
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

test("widget recovers from lost and duplicate frames", async ({ server, visitor }) => {
  server.chat.copies = [1, 0, 1, 2];
  for (const body of ["a", "b", "c", "d"]) server.chat.agentSays(body);
  await visitor.catchUpWith(server.chat);
});

for (const code of [1012, 4408, 4429]) {
  test(`widget reconnects and catches up after close code ${code}`, async ({ server, visitor }) => {
    server.chat.closeSockets(code);
    server.chat.agentSays("meanwhile");
    await visitor.catchUpWith(server.chat);
  });
}

test("epoch change refetches the whole conversation", async ({ server, visitor, page }) => {
  server.chat.agentSays("lost with the disk");
  await expect(page.locator(".bubble")).toHaveCount(2);
  server.chat.log.pop();
  server.chat.epoch = "second";
  server.chat.agentSays("written after the restore");
  server.chat.closeSockets(1012);
  await visitor.catchUpWith(server.chat);
});

test("two tabs share one conversation", async ({ server, visitor, page, context }) => {
  const other = await context.newPage();
  await other.goto(`${server.url}/demo`);
  await other.locator("deskbell-chat .at > button").click();
  await expect(other.locator(".bubble")).toHaveText(["first"]);
  await visitor.say("from the first tab");
  await other.locator(".composer textarea").fill("from the second tab");
  await other.keyboard.press("Enter");
  server.chat.agentSays("to both");
  for (const tab of [page, other]) await expect(tab.locator(".bubble")).toHaveCount(4);
  expect(await other.locator(".bubble").allTextContents()).toEqual(await visitor.bubbles());
  expect(new Set(server.chat.log.map(({ body }) => body)).size).toBe(4);
});

test("reload during a send stores the message once", async ({ server, visitor, page }) => {
  server.die();
  await visitor.say("second");
  await expect(page.locator(".bubble")).toHaveCount(2);
  server.down = false;
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveText(["first", "second"]);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  expect(server.chat.log.length).toBe(2);
});
