/** The admin panel as a PWA: installation, offline startup, and updates. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { closeAnyway, expect, expectAccessible, test } from "./fixtures.ts";

test.use({ serviceWorkers: "allow" });

const DIST = new URL("../../admin/dist/", import.meta.url);

async function untilKept(page: Page): Promise<void> {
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

test("app opens offline with an error and recovers when the server returns", { tag: "@quick" }, async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/team`);
  await untilKept(page);
  server.die();
  await page.goto(`${server.url}/business`);
  // The app retries a few times before showing the error.
  const trouble = page.getByRole("heading", { name: "Can't connect to the server" });
  await expect(trouble).toBeVisible({ timeout: 20_000 });
  await expectAccessible(page);
  server.down = false;
  await expect(page.getByRole("heading", { name: "Business", exact: true, level: 1 })).toBeVisible({
    timeout: 15_000,
  });
});

test.describe("without a service worker (plain HTTP)", () => {
  test.use({ serviceWorkers: "block" });

  test("page that fails to load shows an error and recovers", async ({ page, server, desk }) => {
    desk.begins("Maria", "Hello?");
    await page.goto(server.url);
    const row = page.getByRole("link", { name: "Maria" });
    await expect(row).toBeVisible();
    server.die();
    await row.click();
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
    await expectAccessible(page);
    server.down = false;
    await expect(page.getByRole("log")).toContainText("Hello?");
  });

  test("error toasts appear while the server is down", async ({ page, server, desk }) => {
    const { id } = desk.begins("Maria", "Hello?");
    const loaded = page.waitForResponse(/toast-list.*js/);
    await page.goto(`${server.url}/inbox/${id}`);
    await (await loaded).finished();
    server.die();
    await page.getByRole("button", { name: "Claim chat" }).click();
    const told = page.getByRole("region", { name: "Notifications" });
    await expect(told).toContainText("Couldn't claim the chat");
  });

  test("missing chunk doesn't break the rest of the page", async ({ page, server, desk }) => {
    const { id } = desk.begins("Maria", "Hello?");
    await page.route(/toast-list|menu-of-entries/, (route) => route.abort());
    await page.goto(`${server.url}/inbox/${id}`);
    await page.getByRole("button", { name: "More", exact: true }).click();
    await closeAnyway(page);
    await expect(page.getByText("This chat is closed.")).toBeVisible();
  });
});

test("service worker caches only static assets", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await untilKept(page);
  await page.reload();
  await expect(page.getByText("Luis Ortega")).toBeVisible();
  await page.evaluate(() => fetch("/r/some-token"));
  const kept = await page.evaluate(async () => {
    const names = await caches.keys();
    const caches_ = await Promise.all(names.map((name) => caches.open(name)));
    const requests = await Promise.all(caches_.map((cache) => cache.keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  });
  expect(kept).toContain("/index.html");
  expect(
    kept.filter((path) => !/^\/(assets\/|index\.html$|icon\.svg$|manifest\.webmanifest$)/.test(path)),
  ).toEqual([]);
  expect(server.requests.filter((request) => request.includes("/r/some-token"))).toHaveLength(1);
});

test("new release is offered and applied on Reload", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await untilKept(page);
  await page.reload();
  const old = await page.evaluate(() => caches.keys());

  const text = (name: string) => readFile(new URL(name, DIST), "utf8");
  const html = (await text("index.html")).replace("<title>Deskbell", "<title>Deskbell 2");
  const hash = async (of: string) => {
    const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(of));
    return Buffer.from(bytes).toString("hex");
  };
  const worker = (await text("sw.js")).replaceAll(await hash(await text("index.html")), await hash(html));
  server.files.set("/sw.js", worker);

  // The update must not install while an old server still serves the old index.html.
  const isTaken = () =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      // The browser's own update check may have started first and be at any stage.
      const coming = registration.installing;
      if (coming?.state === "installing")
        await new Promise((resolve) => coming.addEventListener("statechange", resolve, { once: true }));
      return registration.waiting !== null;
    });
  expect(await isTaken()).toBe(false);

  server.files.set("/index.html", html);
  expect(await isTaken()).toBe(true);
  await expect(page.getByText("A new version of Deskbell is available")).toBeVisible();
  const loaded = page.waitForEvent("load");
  await page.getByRole("button", { name: "Reload" }).click();
  await loaded;
  await expect(page).toHaveTitle(/Team/);
  await expect.poll(() => page.evaluate(() => caches.keys())).not.toEqual(old);
  expect(await page.evaluate(() => caches.keys())).toHaveLength(1);
  await expect(page.getByText("A new version")).toHaveCount(0);
});
