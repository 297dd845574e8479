/** Times the page loads that people wait for, on a phone with a slow network. `make bench` runs this. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromium, devices, type Page } from "playwright-core";
import { DEFAULT_BROWSER } from "../e2e/launch-options.ts";
import { SlowNetwork } from "./slow-network.ts";

interface Site {
  chat: { port: number; proxyPort: number };
  admin: { port: number; proxyPort: number };
  login: { email: string; password: string };
  /** The form-encoded request for a text that links to a chat. */
  smsForm: string;
}

interface Timing {
  ms: number;
  roundTrips: number;
}

declare global {
  interface Window {
    /** When the measured action started and ended, in Unix milliseconds. */
    shown: [number, number];
  }
}

/** Appears in every chat's first message. */
const MESSAGE = "my kitchen tap";

const site = JSON.parse(process.env.DESKBELL_SITE ?? "") as Site;
const network = new SlowNetwork();
const chatUrl = await network.proxy(site.chat);
const adminUrl = await network.proxy(site.admin);
const browser = await chromium.launch(DEFAULT_BROWSER);

/** Opens a tab with an empty cache. */
async function newPhone(): Promise<Page> {
  return (await browser.newContext(devices["Pixel 7"])).newPage();
}

/**
 * Times an action, from its click or the start of its navigation until the first animation frame in which `isReady`
 * holds. Both times are taken in the page, so they exclude Playwright's overhead.
 */
async function measure(page: Page, isReady: string, action: () => Promise<unknown>): Promise<Timing> {
  const watch = `{
    let start = performance.timeOrigin;
    addEventListener("pointerdown", (event) => { start = performance.timeOrigin + event.timeStamp }, true);
    window.shown = undefined;
    (function check() {
      if (${isReady}) window.shown = [start, performance.timeOrigin + performance.now()];
      else requestAnimationFrame(check);
    })();
  }`;
  await page.addInitScript(watch);
  await page.evaluate(watch);
  await action();
  // Polls slowly, to leave the CPU to the page.
  await page.waitForFunction(() => window.shown, null, { polling: 500 });
  const [start, end] = await page.evaluate(() => window.shown);
  return { ms: end - start, roundTrips: network.roundTrips(start, end) };
}

const showsText = (text: string) => `document.body?.textContent.includes(${JSON.stringify(text)})`;

async function openWidget(): Promise<Timing> {
  const website = createServer((_request, response) => {
    response.setHeader("Content-Type", "text/html");
    response.end(`<!doctype html><meta name="viewport" content="width=device-width"><body>
      <script src="${chatUrl}/widget.js" async></script>`);
  });
  await once(website.listen(0, "127.0.0.1"), "listening");
  const page = await newPhone();
  await page.goto(`http://127.0.0.1:${(website.address() as AddressInfo).port}`);
  const button = page.locator("deskbell-chat .at > button");
  await button.waitFor();
  const hasField = `document.querySelector("deskbell-chat").shadowRoot.querySelector(".at > div")
    ?.shadowRoot?.querySelector("textarea:enabled")`;
  return measure(page, hasField, () => button.tap());
}

/** Adds up the landing page and the chat page, without the time it takes to tap the button between them. */
async function followSmsLink(): Promise<Timing> {
  const link = new URLSearchParams(site.smsForm).get("Body")?.match(/http\S+/)?.[0] ?? "";
  const page = await newPhone();
  const landing = await measure(page, showsText("Open chat"), () => page.goto(link, { waitUntil: "commit" }));
  const chat = await measure(page, showsText(MESSAGE), async () => {
    await page.getByRole("button", { name: "Open chat" }).tap({ noWaitAfter: true });
    await page.waitForURL(/\/r\/chat\//, { waitUntil: "commit" });
  });
  return { ms: landing.ms + chat.ms, roundTrips: landing.roundTrips + chat.roundTrips };
}

/** Both visits are logged in. The second is in a new tab, after the service worker has cached the app. */
async function openPanel(): Promise<[Timing, Timing]> {
  const page = await newPhone();
  const context = page.context();
  await context.request.post(`${adminUrl}/api/v1/session`, { data: site.login, failOnStatusCode: true });
  const visit = (tab: Page) =>
    measure(tab, showsText(MESSAGE), () => tab.goto(adminUrl, { waitUntil: "commit" }));
  const first = await visit(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await page.waitForLoadState("networkidle");
  await page.close();
  return [first, await visit(await context.newPage())];
}

const widget = await openWidget();
const smsLink = await followSmsLink();
const [firstVisit, nextVisit] = await openPanel();
console.log(JSON.stringify({ widget, smsLink, firstVisit, nextVisit }));
await browser.close();
process.exit();
