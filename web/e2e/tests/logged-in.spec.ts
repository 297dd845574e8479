/** Customers whose identity the website verifies with a signed token. */
import type { Page } from "@playwright/test";
import { expect, test } from "../fixtures.ts";
import { tokenOf } from "../website.ts";

const ZOE = { sub: "Zo-10000007", name: "Zoë Müller", email: "family@example.com" };

const logIn = (page: Page, claims: object) =>
  page.evaluate(`deskbell.identify({ token: "${tokenOf(claims)}" })`);
const stored = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));

test.beforeEach(async ({ page, server, visitor }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.open();
});

test("verified customer skips the contact prompt and keeps their chat, separate from the next customer's", async ({
  page,
  server,
  visitor,
}) => {
  await logIn(page, ZOE);
  await visitor.writeFirst();
  await expect(visitor.promise).toContainText(ZOE.email);
  await expect(visitor.question).toBeHidden();
  expect(server.chat.started).toMatchObject({ name: ZOE.name, customer_token: tokenOf(ZOE) });
  expect(server.chat.started).not.toHaveProperty("sub");
  await expect.poll(() => stored(page)).toContain("deskbell:vouched");
  expect(await stored(page)).not.toContain(tokenOf(ZOE).split(".")[1]);

  await visitor.reload();
  await logIn(page, { ...ZOE, email: "new@example.com", exp: 2 });
  await visitor.say("It is still me");
  await expect.poll(() => server.chat.log.length).toBe(2);
  await expect(page.locator(".bubble")).toHaveCount(2);
  expect(server.chat.changes).toEqual([]);

  await logIn(page, { ...ZOE, email: "new@example.com", sub: "zo-10000007" });
  await expect(page.locator(".bubble")).toHaveCount(0);
});

test("logout hides the chat, and a guest starts a new one", async ({ page, visitor }) => {
  await logIn(page, ZOE);
  await visitor.writeFirst();
  await expect.poll(() => stored(page)).toContain("deskbell:vouched");

  await page.reload();
  await expect(page.locator("#body")).toBeVisible();
  await expect(page.locator(".bubble")).toHaveCount(0);
  await logIn(page, ZOE);
  await expect(page.locator(".bubble")).toHaveCount(1);

  await page.reload();
  const begun = page.waitForRequest(/\/conversations$/);
  await visitor.writeFirst("I am a guest");
  await expect(page.locator(".bubble")).toHaveText([/I am a guest/]);
  expect((await begun).postData()).not.toMatch(/customer_token|Zoë/);
  expect(await stored(page)).not.toContain(ZOE.email);
});

test("guest can log in mid-chat after an invalid token", async ({ page, server, visitor }) => {
  const warnings: string[] = [];
  page.on("console", (message) => message.text().startsWith("Deskbell") && warnings.push(message.text()));
  await visitor.writeFirst();
  await expect(visitor.question).toBeVisible();
  expect(server.chat.started).not.toHaveProperty("customer_token");

  server.chat.tokenProblem = "sign it with HS256";
  for (const exp of [1, 2]) {
    await logIn(page, { ...ZOE, exp });
    await expect.poll(() => server.chat.changes.length).toBe(exp);
  }
  server.chat.tokenProblem = null;
  server.refusals.push({ status: 503, body: { code: "overloaded" } });
  await logIn(page, ZOE);
  await visitor.waitFor(visitor.promise.filter({ hasText: ZOE.email }));
  await expect(visitor.question).toBeHidden();
  expect(server.chat.changes.at(-1)).toEqual({ customer_token: tokenOf(ZOE) });
  expect(warnings).toEqual(["Deskbell: identity verification failed: sign it with HS256."]);
});

test("unsent message isn't sent with the next customer's token", async ({ page, server, visitor }) => {
  await logIn(page, ZOE);
  server.down = true;
  await visitor.writeFirst("From Zoë");
  await logIn(page, { sub: "8" });
  await expect(page.locator(".bubble")).toHaveCount(0);
  server.down = false;
  await expect(async () => {
    await page.clock.runFor(4_000);
    expect(server.chat.started).toMatchObject({ body: "From Zoë" });
  }).toPass();
  await expect.poll(() => stored(page)).not.toContain("deskbell:identity");
  expect(server.chat.started?.customer_token).not.toBe(tokenOf({ sub: "8" }));
  expect(server.chat.changes).toEqual([]);
});
