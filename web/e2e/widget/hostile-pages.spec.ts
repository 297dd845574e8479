import { readFileSync } from "node:fs";
import { expect, test } from "../widget-fixtures.ts";
import { XSS_PAYLOADS } from "../xss-payloads.ts";

test("widget works under a strict CSP with Trusted Types and logs no errors", {
  tag: "@quick",
}, async ({ page, server, site, visitor }) => {
  const errors: string[] = [];
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  page.on("pageerror", (error) => errors.push(error.message));
  const chat = server.url;
  const policy =
    `default-src 'none'; script-src ${chat}; style-src ${chat}; connect-src ${chat} ${chat.replace("http", "ws")}; ` +
    `img-src ${chat}; require-trusted-types-for 'script'`;
  site.addPage(
    "/",
    `<!doctype html><title>Bank</title><link rel="icon" href="${chat}/demo/icon.svg"><script src="${chat}/widget.js" async></script><body><h1>Bank</h1>`,
    { "Content-Security-Policy": policy },
  );
  await page.goto(site.url);
  await visitor.startChatAndWaitForAgent();
  server.chat.addAgentReply("Hello https://harbor.example");
  await visitor.send("Hi");
  await expect(page.locator(".bubble")).toHaveCount(3);
  expect(errors).toEqual([]);
});

/** Ways a host page might patch array methods. Symbols are left intact because nothing works without them. */
const ARRAY_PATCHES = {
  "replaces array methods": `
    for (const name of ["push", "map", "filter", "some", "forEach", "slice", "indexOf", "includes", "sort"]) {
      const own = Array.prototype[name];
      Array.prototype[name] = function () { return own.apply(this, arguments); };
    }
    Array.prototype.toJSON = function () { return "broken"; };
    Array.prototype.last = function () { return this[this.length - 1]; };
    Object.prototype.extra = function () {};`,
  "breaks every array method": `
    for (const name of Object.getOwnPropertyNames(Array.prototype))
      if (!["length", "constructor"].includes(name)) broken.push(name);
    broken.forEach((name) => { Array.prototype[name] = () => { throw new Error("the page's own " + name); }; });
    Array.from = Array.of = () => { throw new Error("the page's own"); };`,
};

const JQUERY = readFileSync(new URL("../../node_modules/jquery/dist/jquery.min.js", import.meta.url), "utf8");

const hostilePage = (
  chat: string,
  arrayPatch: string,
) => `<!doctype html><html><head><title>Old shop</title><base href="https://elsewhere.example/">
  <style>
    * { all: unset; }
    button { position: fixed !important; top: 0 !important; color: red !important; width: 3px !important; }
    div, deskbell-chat { display: none !important; transform: scale(0.1) !important; opacity: 0 !important; z-index: 1 !important; }
    #cover { display: block !important; opacity: 1 !important; transform: none !important; position: fixed; inset: 0; z-index: 2147483646 !important; }
    #own { z-index: 2147483647; width: 80px !important; }
  </style>
  <script>${JQUERY}</script>
  <script>
    window.faults = 0;
    // Only count errors thrown from widget code.
    const blame = (error) => { if (String(error?.stack).includes("/widget")) window.faults += 1; };
    window.onerror = (message, file, line, column, error) => blame(error);
    window.onunhandledrejection = ({ reason }) => blame(reason);
    window.onclick = () => {
      document.documentElement.dataset.state = faults + " faults, " + document.adoptedStyleSheets.length +
        " sheets, styled: " + document.body.outerHTML.includes("style=");
    };
    $(() => {
      $("button").addClass("mine").on("click", function () { $(this).addClass("tracked"); });
      $(document).on("keydown click", "*", () => false);
    });
  </script></head>
  <body><button id="own" onclick="this.textContent = 'Bought'">Buy</button><div id="cover"></div>
  <script>const broken = []; $(() => { ${arrayPatch} });</script>
  <script src="${chat}/widget.js" async></script></body></html>`;

for (const [description, arrayPatch] of Object.entries(ARRAY_PATCHES)) {
  test(`widget coexists with a hostile page that ${description}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", hostilePage(server.url, arrayPatch));
    await page.goto(site.url);
    await expect(visitor.button).toBeVisible();
    expect(await visitor.button.boundingBox()).toMatchObject({ width: 60, height: 60 });
    await visitor.startChatAndWaitForAgent();
    server.chat.addAgentReply("See https://harbor.example/price");
    server.chat.sendAgentTyping();
    await visitor.send("Hi");
    await expect(page.locator(".bubble")).toHaveText([
      "My sink is leaking, can you come today?",
      "See https://harbor.example/price",
      "Hi",
    ]);
    expect(server.chat.log.length).toBe(3);
    await visitor.reload();
    await expect(page.locator(".bubble")).toHaveCount(3);
    await page.keyboard.press("Escape");

    await page.locator("#own").click();
    await expect(page.locator("#own")).toHaveText("Bought");
    if (description.startsWith("replaces")) {
      await expect(page.locator("#own")).toHaveClass("mine tracked");
    }
    // The page reports its own state because Playwright's injected code needs array methods.
    await expect(page.locator("html")).toHaveAttribute("data-state", "0 faults, 0 sheets, styled: false");
  });
}

XSS_PAYLOADS.forEach((payload, i) => {
  test(`XSS payload ${i} renders as text in every field`, async ({ page, server, visitor }) => {
    server.chat.info = { ...server.chat.info, business_name: payload, greeting: payload };
    server.chat.status.agent = payload;
    await page.goto(`${server.url}/demo?from=${payload}`);
    await visitor.startChat(payload, false, payload);
    await expect(page.locator(".who span")).toHaveText(payload);
    server.chat.addAgentReply(payload);
    await expect(page.locator(".bubble")).toHaveCount(2);
    expect(await visitor.bubbles()).toEqual([payload, payload]);
    expect(await page.locator(".who h2").textContent()).toBe(payload);
    expect(server.chat.started).toMatchObject({ name: payload, body: payload, page_url: page.url() });
    for (const link of await page.locator(".panel a").all()) {
      await expect(link).toHaveJSProperty("protocol", "https:");
    }

    server.chat.closeSockets(4401);
    await expect(page.locator("#name")).toHaveValue(payload);
    await expect(page.locator(".hello")).toHaveText(payload);
    expect(await page.evaluate(() => "hit" in window)).toBe(false);
  });
});

test("widget links to the contact page when the server is down", async ({ page, server, site, visitor }) => {
  site.addPage(
    "/",
    `<!doctype html><title>Shop</title><script src="${server.url}/widget.js" data-fallback-url="/contact" async></script><body><h1>Shop</h1>`,
  );
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  server.down = true;
  await visitor.button.click();
  const link = page.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", `${site.url}/contact`);
  server.down = false;
  await visitor.button.click();
  await expect(visitor.panel).toBeVisible();
  await expect(link).toBeHidden();
});

test("slow server shows an unavailable notice", async ({ page, server, visitor }) => {
  await page.clock.install();
  const { promise, resolve: release } = Promise.withResolvers<void>();
  server.gate = promise;
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator(".who")).toContainText("Connecting…");
  await page.clock.runFor(11_000);
  await expect(page.locator(".notice")).toContainText("Chat is unavailable right now.");
  release();
  await page.keyboard.press("Escape");
  await visitor.open();
  await expect(page.locator(".who")).toContainText("Usually replies within 4 min");
});

test("chat stays in view when the root element is transformed", async ({ page, server, site, visitor }) => {
  for (const style of ["transform:translateZ(0)", "will-change:transform", "perspective:900px"]) {
    const script = `<script src="${server.url}/widget.js" async></script>`;
    site.addPage("/", `<!doctype html><style>html{${style}}</style><body style="height:5000px">${script}`);
    await page.goto(site.url);
    await expect(visitor.button, style).toBeInViewport({ ratio: 1 });
  }
  await visitor.startChat();
  await expect(visitor.composer).toBeInViewport({ ratio: 1 });
});
