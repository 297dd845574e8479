import { expect, test } from "../widget-fixtures.ts";

test("loader makes one request and stores nothing before use", { tag: "@quick" }, async ({
  page,
  server,
  site,
  visitor,
}) => {
  site.addPage(
    "/",
    `<!doctype html><title>Shop</title><body><main><h1>Shop</h1></main><script src="${server.url}/widget.js" async></script>`,
  );
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  await page.waitForLoadState("networkidle");
  expect(server.requests).toEqual(["GET /widget.js"]);
  expect(await page.evaluate(() => [localStorage.length, sessionStorage.length, document.cookie])).toEqual([
    0,
    0,
    "",
  ]);
});

test("widget makes no third-party requests", async ({ page, server, visitor }) => {
  // Read the URL now, because a request may arrive after the server closes.
  const { url } = server;
  const thirdPartyUrls: string[] = [];
  page.on("request", (request) => {
    if (!request.url().startsWith(url)) {
      thirdPartyUrls.push(request.url());
    }
  });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  expect(thirdPartyUrls).toEqual([]);
});

test("widget is prefetched on hover", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.button.hover();
  await expect
    .poll(() => server.requests.filter((request) => request.includes("/widget/window-")).length)
    .toBe(1);
  await expect(visitor.panel).toBeHidden();
});

test("widget opens and closes by keyboard", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await expect(visitor.button).toBeVisible();
  await page.locator("#contact a").last().focus();
  await page.keyboard.press("Tab");
  await expect(visitor.button).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.locator("#body")).toBeFocused();
  await expect(visitor.button).toHaveAttribute("aria-expanded", "true");
  await page.keyboard.press("Escape");
  await expect(visitor.panel).toBeHidden();
  await expect(visitor.button).toBeFocused();
  await expect(visitor.button).toHaveAttribute("aria-expanded", "false");
});

test("first field is focused immediately on render", async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await page.clock.pauseAt(Date.now() + 60_000);
  await visitor.open();
  await expect(page.locator("#body")).toBeFocused();
});

test("API calls work before and after the widget loads", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  server.addPage(
    "/",
    `<!doctype html><title>Shop</title><script>
      (window.deskbell ||= []).push(["identify", { name: "Maria", email: "maria@example.com" }]);
      deskbell.push(["open"]);
    </script><script src="/widget.js" data-colour="#ffd400" async></script><body><h1>Shop</h1>`,
  );
  await page.goto(server.url);
  await expect(page.locator("#name")).toHaveValue("Maria");
  await expect(page.locator("#email")).toHaveValue("maria@example.com");
  await expect(page.locator(".avatar")).toHaveCSS("background-color", "rgb(255, 212, 0)");
  await expect(page.locator(".avatar")).toHaveCSS("color", "rgb(0, 0, 0)");
  await page.evaluate("deskbell.close()");
  await expect(visitor.panel).toBeHidden();
  await page.evaluate("deskbell.hide()");
  await expect(visitor.button).toBeHidden();
  await page.evaluate("deskbell.show()");
  await expect(visitor.button).toBeVisible();
});

test("translations load with the widget in one request", async ({ page, server, visitor }) => {
  server.chat.info.files_allowed = false;
  server.addPage(
    "/",
    `<!doctype html><html lang="de"><title>Laden</title><script src="/widget.js" async></script><body>`,
  );
  await page.goto(server.url);
  await visitor.open();
  await expect(page.locator("h3").first()).toHaveText("Wie können wir helfen?");
  expect(server.requests.filter((request) => request.includes("/widget/"))).toEqual([
    expect.stringContaining("/window-de-"),
  ]);
});

test("the second tap of a double tap doesn't send", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.open();

  await page.locator("button.primary").dispatchEvent("click", { detail: 2 });
  await expect(page.locator("#body")).toHaveAttribute("aria-invalid", "false");

  await page.locator("button.primary").dispatchEvent("click", { detail: 1 });
  await expect(page.locator("#body")).toHaveAttribute("aria-invalid", "true");
});
