/** Pages on other websites: the two in the custom chat guide, as they're printed, and one with the widget. */
import { readFileSync } from "node:fs";
import type { Page, WebSocketRoute } from "@playwright/test";
import type { FakeServer } from "../fake/server.ts";
import { plainPage } from "../host-pages.ts";
import { expect, type Harness, test } from "./harness.ts";
import { collectErrors, RECONNECT_TIMEOUT_MS, uniqueMarker, waitForSmsLink } from "./helpers.ts";

const readDoc = (path: string) => readFileSync(new URL(`../../../docs/${path}`, import.meta.url), "utf8");
const SHORT_BOX = /```html\n(.*?)```/s.exec(readDoc("custom-chat.md"))?.[1] ?? "";
const EXAMPLE = readDoc("examples/custom-chat.html");

async function openGuidePage(page: Page, site: FakeServer, harness: Harness, html = EXAMPLE): Promise<void> {
  site.addPage("/", html.replace("http://localhost:8080", harness.config.chat));
  await page.goto(site.url);
}

async function send(page: Page, text: string): Promise<void> {
  await page.getByLabel("Message").fill(text);
  await page.getByRole("button", { name: "Send" }).click();
}

const lines = (page: Page) => page.getByRole("log").locator("p");

const chatId = (page: Page) =>
  page.evaluate(() => (JSON.parse(localStorage.getItem("chat") ?? "{}") as { id: string }).id);

test("guide's short box starts a chat from a page that adds its own headers", async ({
  page,
  site,
  harness,
}) => {
  const question = `${uniqueMarker()} Can you fix a faucet?`;
  await page.addInitScript(() => {
    const { fetch } = window;
    window.fetch = (url, init) => fetch(url, { ...init, headers: { ...init?.headers, "sentry-trace": "1" } });
  });
  await openGuidePage(page, site, harness, SHORT_BOX);

  await send(page, question);
  await expect(page.getByRole("status")).toContainText(`add ${site.url} under Settings`);

  await (await harness.agent()).allowWebsite(site.url);
  await expect(async () => {
    await send(page, question);
    await expect(page.getByRole("status")).toHaveText("Sent", { timeout: 1_000 });
  }).toPass();
  await waitForSmsLink(harness, question.slice(0, 8));
});

test("guide's page explains a website that isn't allowed, then chats", { tag: "@quick" }, async ({
  page,
  site,
  harness,
}) => {
  const errors = collectErrors(page);
  const agent = await harness.agent();
  const question = `${uniqueMarker()} <b>Can you fix a faucet?</b>`;
  await openGuidePage(page, site, harness);

  await send(page, question);
  await expect(page.getByRole("status")).toContainText(
    `add ${site.url} under Settings > Chat widget > Allowed websites`,
  );

  await agent.allowWebsite(site.url);
  await expect(lines(page)).toHaveText([`You: ${question}`]);
  await waitForSmsLink(harness, question.slice(0, 8));

  const team = await agent.follow(await chatId(page));
  await agent.reply(await chatId(page), "Yes, tomorrow.");
  await expect(lines(page)).toHaveText([`You: ${question}`, "Us: Yes, tomorrow."]);
  await page.keyboard.press("Shift");
  await expect
    .poll(() => team.frames)
    .toContainEqual(expect.objectContaining({ type: "seen", author: "visitor", seq: 2 }));
  team.close();

  await send(page, " ");
  await expect(page.getByRole("status")).toContainText("Not sent");
  expect(errors).toEqual([]);
});

test("guide's page reports a reply as seen only after input that follows it", async ({
  page,
  site,
  harness,
}) => {
  const agent = await harness.agent();
  await agent.allowWebsite(site.url);
  await page.clock.install();
  await page.addInitScript(() => {
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (frame) {
      document.body.dataset.lastFrame = JSON.parse(frame as string).type;
      send.call(this, frame);
    };
  });
  await openGuidePage(page, site, harness);
  await send(page, "My faucet drips");
  await expect(lines(page)).toHaveCount(1);

  await agent.reply(await chatId(page), "On my way");
  await expect(page.getByText("On my way")).toBeVisible();
  await page.clock.runFor(60_000);
  await expect(page.locator("body")).toHaveAttribute("data-last-frame", "hello");

  await page.mouse.move(10, 10);
  await expect(page.locator("body")).toHaveAttribute("data-last-frame", "seen");
});

test("guide's page neither loses nor repeats a message", async ({ page, site, harness }) => {
  const agent = await harness.agent();
  await agent.allowWebsite(site.url);
  const sockets: WebSocketRoute[] = [];
  await page.routeWebSocket(/live$/, (socket) => {
    socket.connectToServer();
    sockets.push(socket);
  });
  await openGuidePage(page, site, harness);

  // The server stores the first message, but its response is lost, and then the page is reloaded.
  const first = `${uniqueMarker()} first`;
  await page.route("**/api/v1/conversations", async (route) => {
    await route.fetch();
    await route.abort();
  });
  await send(page, first);
  await expect(page.getByRole("status")).toContainText("Still sending");
  await waitForSmsLink(harness, first);
  await page.unrouteAll({ behavior: "wait" });
  await page.reload();
  await expect(lines(page)).toHaveText([`You: ${first}`]);

  await sockets.at(-1)?.close();
  await agent.reply(await chatId(page), "second");
  await expect(lines(page)).toHaveText([`You: ${first}`, "Us: second"]);

  await harness.controlService("kill", "chat-api");
  await expect(page.getByText("Reconnecting")).toBeVisible();
  await send(page, "third");
  await send(page, "fourth");
  await harness.controlService("start", "chat-api");
  const all = [`You: ${first}`, "Us: second", "You: third", "You: fourth"];
  await expect(lines(page)).toHaveText(all, { timeout: RECONNECT_TIMEOUT_MS });
  await expect(page.getByText("Reconnecting")).toBeHidden();
  await page.reload();
  await expect(lines(page)).toHaveText(all);
  expect((await harness.textMessages()).filter((text) => text.includes(first))).toHaveLength(1);
});

test("guide's page starts a new chat in every tab after the old one is deleted", async ({
  page,
  context,
  site,
  harness,
}) => {
  const agent = await harness.agent();
  await agent.allowWebsite(site.url);
  await openGuidePage(page, site, harness);
  const otherTab = await context.newPage();
  await otherTab.goto(site.url);
  await send(page, "Old chat");
  await expect(lines(otherTab)).toHaveText(["You: Old chat"]);

  await agent.deleteConversation(await chatId(page));
  await send(page, "New chat");
  await expect(lines(page)).toHaveText(["You: New chat"]);
  await expect(lines(otherTab)).toHaveText(["You: New chat"]);
});

test("widget keeps retrying until its website is allowed", async ({ page, site, harness, visitor }) => {
  site.addPage(
    "/",
    plainPage("<h1>Shop</h1>", `<script src="${harness.config.chat}/widget.js" async></script>`),
  );
  const warnings: string[] = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  await page.goto(site.url);
  const refusal = page.waitForResponse((response) => response.request().method() === "POST");
  await visitor.startChat(`${uniqueMarker()} Hello`);
  expect((await refusal).status()).toBe(403);

  await (await harness.agent()).allowWebsite(site.url);
  await expect(page.locator(".meta").last()).toContainText("Sent", { timeout: RECONNECT_TIMEOUT_MS });
  expect(warnings).toEqual([expect.stringContaining(`add ${site.url} under Settings`)]);
});
