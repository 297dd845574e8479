/** Compatibility with host pages and browsers: DOM replacement, positioning, printing, and missing APIs. */
import type { Page } from "@playwright/test";
import { parse } from "acorn";
import { expect, test } from "../widget-fixtures.ts";

const hostPage = (chat: string, attributes = "", head = "") =>
  `<!doctype html><html lang="en"><head><meta name="viewport" content="width=device-width"><title>Shop</title>${head}
  <script src="${chat}/widget.js" ${attributes} async></script></head><body><h1>Shop</h1>
  <a href="tel:+14155550100">Call us</a></body></html>`;

/** Collects uncaught page errors. */
function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  return errors;
}

const DOM_REPLACEMENTS = {
  "replaces its body": "document.body.replaceWith(document.createElement('body'))",
  "replaces its body's contents": "document.body.innerHTML = '<h1>Prices</h1>'",
  "replaces the contents of <html>":
    "document.documentElement.innerHTML = '<head></head><body><h1>Prices</h1></body>'",
};

for (const [how, code] of Object.entries(DOM_REPLACEMENTS)) {
  test(`widget and draft survive a website that ${how}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", hostPage(server.url));
    await page.goto(site.url);
    await expect(visitor.button).toBeVisible();
    await page.evaluate(code);
    await expect(visitor.button).toBeVisible();
    await visitor.startChatAndWaitForAgent();
    await visitor.composer.fill("I am at 12 Elm");
    await page.evaluate(code);
    await page.evaluate(code);
    await expect(visitor.composer).toHaveValue("I am at 12 Elm");
    await expect(visitor.button).toHaveCount(1);
    await visitor.composer.press("Enter");
    await expect(page.locator(".bubble")).toHaveCount(2);
    await page.evaluate(`deskbell.hide(); ${code}; deskbell.show()`);
    await expect(visitor.button).toBeVisible();
  });
}

test("page that keeps removing the button doesn't freeze", async ({ page, server, site }) => {
  site.addPage("/", hostPage(server.url));
  await page.goto(site.url);
  await expect(page.locator("deskbell-chat")).toBeAttached();
  await page.evaluate(`
    window.rounds = 0;
    const remove = () => { rounds += 1; document.querySelector("deskbell-chat")?.remove(); };
    new MutationObserver(remove).observe(document.documentElement, { childList: true });
    remove()`);
  await expect.poll(() => page.evaluate("rounds")).toBeGreaterThan(300);
  await expect(page.locator("h1")).toHaveText("Shop");
});

test("chat records the current URL in a single-page app", async ({ page, server, site, visitor }) => {
  site.addPage("/", hostPage(server.url));
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  await page.evaluate("history.pushState({}, '', '/boilers?model=3#offer')");
  await visitor.startChat();
  expect(server.chat.started).toMatchObject({ page_url: `${site.url}/boilers?model=3` });
});

test("button can be offset from its corner", async ({ page, server, site, visitor }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const cornerOffsets = async () => {
    const { x, y, width, height } = (await visitor.button.boundingBox()) ?? {
      x: 0,
      y: 0,
      width: 0,
      height: 0,
    };
    return [375 - x - width, 667 - y - height];
  };
  site.addPage("/", hostPage(server.url, 'data-offset-x="16" data-offset-y="96"'));
  await page.goto(site.url);
  await expect.poll(cornerOffsets).toEqual([16, 96]);
  await page.evaluate("deskbell.update({ offsetX: 0, offsetY: 'auto;}' })");
  await expect.poll(cornerOffsets, "invalid values are ignored").toEqual([0, 96]);

  const style = "<style>@media (max-width: 500px) { :root { --deskbell-offset-y: 5rem } }</style>";
  site.addPage("/styled", hostPage(server.url, 'data-position="left"', style));
  await page.goto(`${site.url}/styled`);
  await expect.poll(cornerOffsets).toEqual([375 - 20 - 60, 80]);

  site.addPage("/tall", hostPage(server.url, 'data-offset-y="5000"'));
  await page.goto(`${site.url}/tall`);
  await expect(visitor.button).toBeInViewport({ ratio: 1 });
});

test("widget fits above an offset button", async ({ page, server, site, visitor }) => {
  await page.setViewportSize({ width: 700, height: 600 });
  site.addPage("/", hostPage(server.url, 'data-offset-x="120" data-offset-y="150"'));
  await page.goto(site.url);
  await visitor.open();
  await expect(visitor.panel).toBeInViewport({ ratio: 1 });
});

test("widget is hidden in print", async ({ page, server, site, visitor }) => {
  site.addPage("/", hostPage(server.url));
  await page.goto(site.url);
  await visitor.open();
  await page.emulateMedia({ media: "print" });
  await expect(visitor.button).toBeHidden();
  await expect(visitor.panel).toBeHidden();
  await page.emulateMedia({ media: "screen" });
  await expect(visitor.panel).toBeVisible();
});

const MISSING_FEATURES = {
  "constructable style sheets":
    "window.CSSStyleSheet = function () { throw new TypeError('Illegal constructor'); }",
  "request timeouts": "delete AbortSignal.timeout",
  "broadcast channels": "delete window.BroadcastChannel",
  "a visual viewport": "Object.defineProperty(window, 'visualViewport', { value: undefined })",
  storage: "Object.defineProperty(window, 'localStorage', { get() { throw new Error('blocked'); } })",
};

for (const [what, code] of Object.entries(MISSING_FEATURES)) {
  test(`widget works in a browser without ${what}`, async ({ page, server, site, visitor }) => {
    const errors = collectErrors(page);
    site.addPage("/", hostPage(server.url, "", `<script>${code}</script>`));
    await page.goto(site.url);
    await visitor.startChatAndWaitForAgent();
    await expect(page.locator(".panel")).toHaveCSS("border-radius", "22px");
    await page.evaluate("deskbell.reset()");
    await expect(page.locator("#name")).toHaveValue("");
    expect(errors).toEqual([]);
  });
}

test("browser without shadow DOM gets a fallback link, no error", async ({ page, server, site }) => {
  const errors = collectErrors(page);
  site.addPage("/", hostPage(server.url, "", "<script>delete Element.prototype.attachShadow</script>"));
  await page.goto(site.url);
  const link = page.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
  expect(errors).toEqual([]);
});

test("loader parses as ES2017", async ({ request, server }) => {
  const loader = await (await request.get(`${server.url}/widget.js`)).text();
  // Older browsers support import() but no other post-2017 syntax. A single `??` would break the whole script.
  expect(loader).toContain("import(");
  parse(loader.replace("import(", "load("), { ecmaVersion: 2017 });
});

test("unsupported browser gets a fallback link, no error", async ({ page, server, site, visitor }) => {
  const errors = collectErrors(page);
  await page.route("**/widget/window-*.js*", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "a ??!= b" }),
  );
  site.addPage("/", hostPage(server.url));
  await page.goto(site.url);
  await visitor.button.click();
  const link = page.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
  expect(errors).toEqual([]);
});

test("fallback uses the site's number during an outage", async ({ page, server, site, visitor }) => {
  site.addPage("/", hostPage(server.url));
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  server.down = true;
  await visitor.button.click();
  const link = page.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
});
