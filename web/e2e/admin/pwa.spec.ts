/** The admin panel as a PWA: installation, offline startup, and updates. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { closeAnyway, expect, expectAccessible, test } from "./fixtures.ts";

test.use({ serviceWorkers: "allow" });

const DIST = new URL("../../admin/dist/", import.meta.url);

async function waitForServiceWorker(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready);
}

test("app is installable, with a valid manifest and icons", async ({ page, server, request }) => {
  await page.goto(server.url);
  const href = await page.locator("link[rel=manifest]").getAttribute("href");
  expect(href).toBe("/manifest.webmanifest");
  const manifest = await (await request.get(server.url + href)).json();
  expect(manifest).toMatchObject({
    name: "Deskbell",
    display: "standalone",
    start_url: "/inbox",
    scope: "/",
  });
  const icons = manifest.icons as { src: string; sizes: string; type: string; purpose?: string }[];
  expect(icons.some(({ purpose }) => purpose === "maskable")).toBe(true);
  for (const { src, sizes } of icons.filter(({ type }) => type === "image/png")) {
    const png = await (await request.get(server.url + src)).body();
    expect(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`).toBe(sizes);
  }
  const devtools = await page.context().newCDPSession(page);
  const { installabilityErrors } = await devtools.send("Page.getInstallabilityErrors");
  expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== "in-incognito")).toEqual(
    [],
  );
});

test("app opens offline with an error and recovers when the server returns", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await waitForServiceWorker(page);
  server.crash();
  await page.goto(`${server.url}/business`);
  // The app retries a few times before showing the error.
  const errorHeading = page.getByRole("heading", { name: "Can't connect to the server" });
  await expect(errorHeading).toBeVisible({ timeout: 20_000 });
  await expectAccessible(page);
  server.down = false;
  await expect(page.getByRole("heading", { name: "Business", exact: true, level: 1 })).toBeVisible({
    timeout: 15_000,
  });
});

test.describe("without a service worker (plain HTTP)", () => {
  test.use({ serviceWorkers: "block" });

  test("page that fails to load shows an error and recovers", async ({ page, server, db }) => {
    db.startChat("Maria", "Hello?");
    await page.goto(server.url);
    const row = page.getByRole("link", { name: "Maria" });
    await expect(row).toBeVisible();
    server.crash();
    await row.click();
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
    await expectAccessible(page);
    server.down = false;
    await expect(page.getByRole("log")).toContainText("Hello?");
  });

  test("error toasts appear while the server is down", async ({ page, server, db }) => {
    const { id } = db.startChat("Maria", "Hello?");
    const script = page.waitForResponse(/toast-list.*js/);
    const styles = page.waitForResponse(/toast-list.*css/);
    await page.goto(`${server.url}/inbox/${id}`);
    await (await styles).finished();
    // Also waits for the chunks that the script imports.
    await page.evaluate(`import("${(await script).url()}").then(() => {})`);
    server.crash();
    await page.getByRole("button", { name: "Claim chat" }).click();
    const toasts = page.getByRole("region", { name: "Notifications" });
    await expect(toasts).toContainText("Couldn't claim the chat");
  });

  test("missing chunk doesn't break the rest of the page", async ({ page, server, db }) => {
    const { id } = db.startChat("Maria", "Hello?");
    await page.route(/toast-list|menu-popup/, (route) => route.abort());
    await page.goto(`${server.url}/inbox/${id}`);
    await page.getByRole("button", { name: "More", exact: true }).click();
    await closeAnyway(page);
    await expect(page.getByText("This chat is closed.")).toBeVisible();
  });
});

test("service worker caches only static assets", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await waitForServiceWorker(page);
  await page.reload();
  await expect(page.getByText("Luis Ortega")).toBeVisible();
  await page.evaluate(() => fetch("/r/some-token"));
  const cachedPaths = await page.evaluate(async () => {
    const names = await caches.keys();
    const opened = await Promise.all(names.map((name) => caches.open(name)));
    const requests = await Promise.all(opened.map((cache) => cache.keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  });
  expect(cachedPaths).toContain("/index.html");
  expect(
    cachedPaths.filter((path) => !/^\/(assets\/|index\.html$|icon\.svg$|manifest\.webmanifest$)/.test(path)),
  ).toEqual([]);
  expect(server.requests.filter((request) => request.includes("/r/some-token"))).toHaveLength(1);
});

test("page opens from the cache until the server returns a different one", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await waitForServiceWorker(page);
  server.files.set("/index.html", "<title>Proxy login</title>");
  await page.goto(`${server.url}/team`);
  await expect(page).toHaveTitle(/Team/);
  await expect(async () => {
    await page.goto(`${server.url}/team`);
    expect(await page.title()).toBe("Proxy login");
  }).toPass();
});

test("new release is offered and applied on Reload", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await waitForServiceWorker(page);
  await page.reload();
  const oldCacheNames = await page.evaluate(() => caches.keys());

  const readBuiltFile = (name: string) => readFile(new URL(name, DIST), "utf8");
  const html = (await readBuiltFile("index.html")).replace("<title>Deskbell", "<title>Deskbell 2");
  const hash = async (content: string) => {
    const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(content));
    return Buffer.from(bytes).toString("hex");
  };
  const worker = (await readBuiltFile("sw.js")).replaceAll(
    await hash(await readBuiltFile("index.html")),
    await hash(html),
  );
  server.files.set("/sw.js", worker);

  // The update must not install while an old server still serves the old index.html.
  const checkForUpdate = () =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      // The browser's own update check may have started first and be at any stage.
      const installing = registration.installing;
      if (installing?.state === "installing") {
        await new Promise((resolve) => installing.addEventListener("statechange", resolve, { once: true }));
      }
      return registration.waiting !== null;
    });
  expect(await checkForUpdate()).toBe(false);

  server.files.set("/index.html", html);
  expect(await checkForUpdate()).toBe(true);
  await expect(page.getByText("A new version of Deskbell is available")).toBeVisible();
  const loaded = page.waitForEvent("load");
  await page.getByRole("button", { name: "Reload" }).click();
  await loaded;
  await expect(page).toHaveTitle(/Team/);
  await expect.poll(() => page.evaluate(() => caches.keys())).not.toEqual(oldCacheNames);
  expect(await page.evaluate(() => caches.keys())).toHaveLength(1);
  await expect(page.getByText("A new version")).toHaveCount(0);
});
