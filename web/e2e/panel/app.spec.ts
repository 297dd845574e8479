/** The panel as an app: installed, opened without a network, brought up to date. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { closeAnyway, expect, expectAccessible, test } from "./fixtures.ts";

test.use({ serviceWorkers: "allow" });

const DIST = new URL("../../admin/dist/", import.meta.url);

async function untilKept(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready);
}

test("it can be installed: manifest, icons, service worker", async ({ page, server, request }) => {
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

test("it opens without a network, says so, and goes on when the server is back", { tag: "@quick" }, async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/team`);
  await untilKept(page);
  server.die();
  await page.goto(`${server.url}/business`);
  // It tries a few times before it gives up.
  const trouble = page.getByRole("heading", { name: "Can't connect to the server" });
  await expect(trouble).toBeVisible({ timeout: 20_000 });
  await expectAccessible(page);
  server.down = false;
  await expect(page.getByRole("heading", { name: "Business", exact: true, level: 1 })).toBeVisible({
    timeout: 15_000,
  });
});

test.describe("over plain HTTP, where the browser keeps nothing", () => {
  test.use({ serviceWorkers: "block" });

  test("what cannot be loaded says so, and is there when the server is back", async ({
    page,
    server,
    desk,
  }) => {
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

  test("what went wrong is told while the server is gone", async ({ page, server, desk }) => {
    const { id } = desk.begins("Maria", "Hello?");
    const loaded = page.waitForResponse(/toast-list.*js/);
    await page.goto(`${server.url}/inbox/${id}`);
    await (await loaded).finished();
    server.die();
    await page.getByRole("button", { name: "Claim chat" }).click();
    const told = page.getByRole("region", { name: "Notifications" });
    await expect(told).toContainText("Couldn't claim the chat");
  });

  test("a part that is missing takes nothing else with it", async ({ page, server, desk }) => {
    const { id } = desk.begins("Maria", "Hello?");
    await page.route(/toast-list|menu-of-entries/, (route) => route.abort());
    await page.goto(`${server.url}/inbox/${id}`);
    await page.getByRole("button", { name: "More", exact: true }).click();
    await closeAnyway(page);
    await expect(page.getByText("This chat is closed.")).toBeVisible();
  });
});

test("nothing that the server knows is kept, only the panel's own files", async ({ page, server }) => {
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

test("a new release is offered, and taken when the person says so", async ({ page, server }) => {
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

  // While an old server still answers with its page, nothing is taken.
  const isTaken = () =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      // The browser's own look for an update may have been first, and be at any point.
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
