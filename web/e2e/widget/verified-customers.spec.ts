/** Customers whose identity the website verifies with a signed token. */
import type { Page } from "@playwright/test";
import { fakeJwt } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const ZOE = { sub: "Zo-10000007", name: "Zoë Müller", email: "family@example.com" };

const logIn = (page: Page, claims: object) =>
  page.evaluate(`deskbell.identify({ token: "${fakeJwt(claims)}" })`);
const dumpStorage = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));

test.beforeEach(async ({ page, server, visitor }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.open();
});

test("verified customers skip the prompt and keep separate chats", async ({ page, server, visitor }) => {
  await logIn(page, ZOE);
  await visitor.sendFirstMessage();
  await expect(visitor.replyChannelHint).toContainText(ZOE.email);
  await expect(visitor.contactForm).toBeHidden();
  expect(server.chat.started).toMatchObject({ name: ZOE.name, customer_token: fakeJwt(ZOE) });
  expect(server.chat.started).not.toHaveProperty("sub");
  await expect.poll(() => dumpStorage(page)).toContain("deskbell:vouched");
  expect(await dumpStorage(page)).not.toContain(fakeJwt(ZOE).split(".")[1]);

  await visitor.reload();
  await logIn(page, { ...ZOE, email: "new@example.com", exp: 2 });
  await visitor.send("It is still me");
  await expect.poll(() => server.chat.log.length).toBe(2);
  await expect(page.locator(".bubble")).toHaveCount(2);
  expect(server.chat.contactChanges).toEqual([]);

  await logIn(page, { ...ZOE, email: "new@example.com", sub: "zo-10000007" });
  await expect(page.locator(".bubble")).toHaveCount(0);
});

test("logout hides the chat, and a guest starts a new one", async ({ page, visitor }) => {
  await logIn(page, ZOE);
  await visitor.sendFirstMessage();
  await expect.poll(() => dumpStorage(page)).toContain("deskbell:vouched");

  await page.reload();
  await expect(page.locator("#body")).toBeVisible();
  await expect(page.locator(".bubble")).toHaveCount(0);
  await logIn(page, ZOE);
  await expect(page.locator(".bubble")).toHaveCount(1);

  await page.reload();
  const startRequest = page.waitForRequest(/\/conversations$/);
  await visitor.sendFirstMessage("I am a guest");
  await expect(page.locator(".bubble")).toHaveText([/I am a guest/]);
  expect((await startRequest).postData()).not.toMatch(/customer_token|Zoë/);
  expect(await dumpStorage(page)).not.toContain(ZOE.email);
});

test("guest can log in mid-chat after an invalid token", async ({ page, server, visitor }) => {
  const warnings: string[] = [];
  page.on("console", (message) => message.text().startsWith("Deskbell") && warnings.push(message.text()));
  await visitor.sendFirstMessage();
  await expect(visitor.contactForm).toBeVisible();
  expect(server.chat.started).not.toHaveProperty("customer_token");

  server.chat.tokenProblem = "sign it with HS256";
  for (const exp of [1, 2]) {
    await logIn(page, { ...ZOE, exp });
    await expect.poll(() => server.chat.contactChanges.length).toBe(exp);
  }
  server.chat.tokenProblem = null;
  server.rejections.push({ status: 503, body: { code: "overloaded" } });
  await logIn(page, ZOE);
  await visitor.waitFor(visitor.replyChannelHint.filter({ hasText: ZOE.email }));
  await expect(visitor.contactForm).toBeHidden();
  expect(server.chat.contactChanges.at(-1)).toEqual({ customer_token: fakeJwt(ZOE) });
  expect(warnings).toEqual(["Deskbell: identity verification failed: sign it with HS256."]);
});

test("unsent message isn't sent with the next customer's token", async ({ page, server, visitor }) => {
  await logIn(page, ZOE);
  server.down = true;
  await visitor.sendFirstMessage("From Zoë");
  await logIn(page, { sub: "8" });
  await expect(page.locator(".bubble")).toHaveCount(0);
  server.down = false;
  await expect(async () => {
    await page.clock.runFor(4_000);
    expect(server.chat.started).toMatchObject({ body: "From Zoë" });
  }).toPass();
  await expect.poll(() => dumpStorage(page)).not.toContain("deskbell:identity");
  expect(server.chat.started?.customer_token).not.toBe(fakeJwt({ sub: "8" }));
  expect(server.chat.contactChanges).toEqual([]);
});
