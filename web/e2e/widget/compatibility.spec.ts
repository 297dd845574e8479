/** Compatibility with host pages and browsers: DOM replacement, positioning, printing, and missing APIs. */
import type { Page } from "@playwright/test";
import { parse } from "acorn";
import { expect, test } from "../fixtures.ts";

const page = (chat: string, attributes = "", head = "") =>
  `<!doctype html><html lang="en"><head><meta name="viewport" content="width=device-width"><title>Shop</title>${head}
  <script src="${chat}/widget.js" ${attributes} async></script></head><body><h1>Shop</h1>
  <a href="tel:+14155550100">Call us</a></body></html>`;

/** Collects uncaught page errors. */
function collectErrors(tab: Page): string[] {
  const errors: string[] = [];
  tab.on("pageerror", (error) => errors.push(error.message));
  return errors;
}

const DOM_REPLACEMENTS = {
  "replaces its body": "document.body.replaceWith(document.createElement('body'))",
  "replaces all that is in its body": "document.body.innerHTML = '<h1>Prices</h1>'",
  "writes a whole new document below <html>":
    "document.documentElement.innerHTML = '<head></head><body><h1>Prices</h1></body>'",
};

for (const [how, code] of Object.entries(DOM_REPLACEMENTS)) {
  test(`widget and draft survive a website that ${how}`, async ({ page: tab, server, site, visitor }) => {
    site.addPage("/", page(server.url));
    await tab.goto(site.url);
    await expect(visitor.button).toBeVisible();
    await tab.evaluate(code);
    await expect(visitor.button).toBeVisible();
    await visitor.startChat();
    await expect(tab.locator(".who")).toContainText("Dana");
    await visitor.composer.fill("I am at 12 Elm");
    await tab.evaluate(code);
    await tab.evaluate(code);
    await expect(visitor.composer).toHaveValue("I am at 12 Elm");
    await expect(visitor.button).toHaveCount(1);
    await visitor.composer.press("Enter");
    await expect(tab.locator(".bubble")).toHaveCount(2);
    await tab.evaluate(`deskbell.hide(); ${code}; deskbell.show()`);
    await expect(visitor.button).toBeVisible();
  });
}

test("page that keeps removing the button doesn't freeze", async ({ page: tab, server, site }) => {
  site.addPage("/", page(server.url));
  await tab.goto(site.url);
  await expect(tab.locator("deskbell-chat")).toBeAttached();
  await tab.evaluate(`
    window.rounds = 0;
    const remove = () => { rounds += 1; document.querySelector("deskbell-chat")?.remove(); };
    new MutationObserver(remove).observe(document.documentElement, { childList: true });
    remove()`);
  await expect.poll(() => tab.evaluate("rounds")).toBeGreaterThan(300);
  await expect(tab.locator("h1")).toHaveText("Shop");
});

test("chat records the current URL in a single-page app", async ({ page: tab, server, site, visitor }) => {
  site.addPage("/", page(server.url));
  await tab.goto(site.url);
  await expect(visitor.button).toBeVisible();
  await tab.evaluate("history.pushState({}, '', '/boilers?model=3#offer')");
  await visitor.startChat();
  expect(server.chat.started).toMatchObject({ page_url: `${site.url}/boilers?model=3` });
});

test("button can be offset from its corner", async ({ page: tab, server, site, visitor }) => {
  await tab.setViewportSize({ width: 375, height: 667 });
  const cornerOffsets = async () => {
    const { x, y, width, height } = (await visitor.button.boundingBox()) ?? {
      x: 0,
      y: 0,
      width: 0,
      height: 0,
    };
    return [375 - x - width, 667 - y - height];
  };
  site.addPage("/", page(server.url, 'data-offset-x="16" data-offset-y="96"'));
  await tab.goto(site.url);
  await expect.poll(cornerOffsets).toEqual([16, 96]);
  await tab.evaluate("deskbell.update({ offsetX: 0, offsetY: 'auto;}' })");
  await expect.poll(cornerOffsets, "what makes no sense changes nothing").toEqual([0, 96]);

  const style = "<style>@media (max-width: 500px) { :root { --deskbell-offset-y: 5rem } }</style>";
  site.addPage("/styled", page(server.url, 'data-position="left"', style));
  await tab.goto(`${site.url}/styled`);
  await expect.poll(cornerOffsets).toEqual([375 - 20 - 60, 80]);

  site.addPage("/tall", page(server.url, 'data-offset-y="5000"'));
  await tab.goto(`${site.url}/tall`);
  await expect(visitor.button).toBeInViewport({ ratio: 1 });
});

test("widget fits above an offset button", async ({ page: tab, server, site, visitor }) => {
  await tab.setViewportSize({ width: 700, height: 600 });
  site.addPage("/", page(server.url, 'data-offset-x="120" data-offset-y="150"'));
  await tab.goto(site.url);
  await visitor.open();
  await expect(visitor.panel).toBeInViewport({ ratio: 1 });
});

test("widget is hidden in print", async ({ page: tab, server, site, visitor }) => {
  site.addPage("/", page(server.url));
  await tab.goto(site.url);
  await visitor.open();
  await tab.emulateMedia({ media: "print" });
  await expect(visitor.button).toBeHidden();
  await expect(visitor.panel).toBeHidden();
  await tab.emulateMedia({ media: "screen" });
  await expect(visitor.panel).toBeVisible();
});

const MISSING_FEATURES = {
  "style sheets made by script":
    "window.CSSStyleSheet = function () { throw new TypeError('Illegal constructor'); }",
  "time limits for requests": "delete AbortSignal.timeout",
  "channels between tabs": "delete window.BroadcastChannel",
  "a visible viewport": "Object.defineProperty(window, 'visualViewport', { value: undefined })",
  storage: "Object.defineProperty(window, 'localStorage', { get() { throw new Error('blocked'); } })",
};

for (const [what, code] of Object.entries(MISSING_FEATURES)) {
  test(`widget works in a browser without ${what}`, async ({ page: tab, server, site, visitor }) => {
    const errors = collectErrors(tab);
    site.addPage("/", page(server.url, "", `<script>${code}</script>`));
    await tab.goto(site.url);
    await visitor.startChat();
    await expect(tab.locator(".who")).toContainText("Dana");
    await expect(tab.locator(".panel")).toHaveCSS("border-radius", "22px");
    await tab.evaluate("deskbell.reset()");
    await expect(tab.locator("#name")).toHaveValue("");
    expect(errors).toEqual([]);
  });
}

test("browser without shadow DOM gets a fallback link and no error", async ({ page: tab, server, site }) => {
  const errors = collectErrors(tab);
  site.addPage("/", page(server.url, "", "<script>delete Element.prototype.attachShadow</script>"));
  await tab.goto(site.url);
  const link = tab.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
  expect(errors).toEqual([]);
});

test("loader parses as ES2017", async ({ request, server }) => {
  const loader = await (await request.get(`${server.url}/widget.js`)).text();
  // Older browsers support import() but no other post-2017 syntax. A single `??` would break the whole script.
  expect(loader).toContain("import(");
  parse(loader.replace("import(", "load("), { ecmaVersion: 2017 });
});

test("unsupported browser gets a fallback link and no error", async ({
  page: tab,
  server,
  site,
  visitor,
}) => {
  const errors = collectErrors(tab);
  await tab.route("**/widget/window-*.js*", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "a ??!= b" }),
  );
  site.addPage("/", page(server.url));
  await tab.goto(site.url);
  await visitor.button.click();
  const link = tab.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
  expect(errors).toEqual([]);
});

test("fallback uses the site's number when the server is down", async ({
  page: tab,
  server,
  site,
  visitor,
}) => {
  site.addPage("/", page(server.url));
  await tab.goto(site.url);
  await expect(visitor.button).toBeVisible();
  server.down = true;
  await visitor.button.click();
  const link = tab.getByRole("link", { name: "Chat unavailable – contact us" });
  await expect(link).toHaveAttribute("href", "tel:+14155550100");
});
