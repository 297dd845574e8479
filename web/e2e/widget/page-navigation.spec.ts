/** Widget state across page navigation and browser history. */
import type { Page } from "@playwright/test";
import type { FakeServer } from "../fake/server.ts";
import { PHONE, pageWithWidget, serveLibrary } from "../host-pages.ts";
import { expect, test, Visitor } from "../widget-fixtures.ts";

function serveTwoPages(site: FakeServer, server: FakeServer, head = ""): void {
  site.addPage("/", pageWithWidget(server, '<h1>Shop</h1><a href="/prices">Prices</a>', head));
  site.addPage("/prices", pageWithWidget(server, '<h1>Prices</h1><a href="/">Shop</a>', head));
}

/** Dispatches the events manually because Playwright doesn't support the back/forward cache. */
const transitionDispatcher = (page: Page) => (type: string) =>
  page.evaluate(`dispatchEvent(new PageTransitionEvent("${type}", { persisted: true }))`);

const waitForHistoryEntry = (page: Page) =>
  expect.poll(() => page.evaluate("history.state?.['deskbell:open']?.open")).toBe(true);

async function followLink(page: Page, link: string): Promise<void> {
  await page.getByRole("link", { name: link }).click();
  await expect(page.locator("h1")).toHaveText(link);
}

test("widget stays open across pages without stealing focus", async ({ page, server, site, visitor }) => {
  serveTwoPages(site, server);
  await page.goto(site.url);
  await visitor.open();
  await page.locator("#body").fill("How much is");
  await followLink(page, "Prices");
  await expect(page.locator("#body")).toHaveValue("How much is");
  await expect(visitor.button).toHaveAttribute("aria-expanded", "true");
  await expect(page.locator("#body")).not.toBeFocused();

  await visitor.button.click();
  await followLink(page, "Shop");
  await expect(visitor.button).toHaveAttribute("aria-expanded", "false");
  await visitor.open();
  await expect(page.locator("#body")).toBeFocused();
});

test("pagehide closes the socket, and pageshow catches up", async ({ page, server, site, visitor }) => {
  const dispatchTransition = transitionDispatcher(page);
  serveTwoPages(site, server);
  await page.goto(site.url);
  await visitor.startChat();
  await expect.poll(() => server.chat.connections).toBe(1);
  await dispatchTransition("pagehide");
  await expect.poll(() => server.chat.connections).toBe(0);
  server.chat.addAgentReply("At noon?");
  await page.evaluate("localStorage.setItem('deskbell:draft', 'Written on the next page')");
  await dispatchTransition("pageshow");
  await expect(page.locator(".bubble").last()).toHaveText("At noon?");
  await expect(visitor.composer).toHaveValue("Written on the next page");

  await dispatchTransition("pagehide");
  await page.evaluate("localStorage.clear(); sessionStorage.clear()");
  await dispatchTransition("pageshow");
  await expect(visitor.panel).toBeHidden();
  await visitor.open();
  await expect(page.locator("#body"), "the customer has logged out").toHaveValue("");
});

test("restored page with an unloaded widget drops its identity and picks up a newer chat", async ({
  page,
  context,
  server,
  site,
  visitor,
}) => {
  serveTwoPages(site, server);
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  await page.evaluate("deskbell.identify({ name: 'Ada', phone: '415 555 0123' })");
  await transitionDispatcher(page)("pagehide");
  const next = new Visitor(await context.newPage());
  await next.page.goto(`${site.url}/prices`);
  await next.startChat("Hello", false, "Bob");
  await expect(next.page.locator(".who")).toContainText("Dana");
  await next.page.close();
  server.chat.addAgentReply("Hello Bob");
  await transitionDispatcher(page)("pageshow");
  await expect(visitor.button).toHaveAccessibleName("Chat with us, 1 new");
  expect(await page.evaluate("localStorage['deskbell:visitor']")).toBe("{}");
});

const PAGE_SWAP_LIBRARIES = {
  Turbo: (site: FakeServer) => serveLibrary(site, "@hotwired/turbo/dist/turbo.es2017-umd.js"),
  htmx: (site: FakeServer) =>
    `${serveLibrary(site, "htmx.org/dist/htmx.min.js")}<script>addEventListener("DOMContentLoaded", () => {
      document.querySelector("a").setAttribute("hx-boost", "true"); htmx.process(document.body) })</script>`,
};

for (const [name, head] of Object.entries(PAGE_SWAP_LIBRARIES)) {
  test(`${name} navigation keeps one widget, forward and back`, async ({ page, server, site, visitor }) => {
    serveTwoPages(site, server, head(site));
    await page.goto(site.url);
    await visitor.startChat();
    await visitor.composer.fill("And the");
    await page.evaluate("window.sameDocument = true");
    await followLink(page, "Prices");
    expect(await page.evaluate("window.sameDocument")).toBe(true);
    await page.goBack();
    await expect(page.locator("h1")).toHaveText("Shop");
    await expect(page.locator("deskbell-chat")).toHaveCount(1);
    await expect(visitor.composer).toHaveValue("And the");
  });
}

test.describe("on a phone", () => {
  test.use(PHONE);

  test("Back closes the widget and preserves router state", async ({ page, server, site, visitor }) => {
    serveTwoPages(site, server);
    await page.goto(site.url);
    await followLink(page, "Prices");
    await page.evaluate(
      "history.replaceState({ route: 7 }, ''); onpopstate = ({ state }) => (window.popped = state)",
    );
    await visitor.open();
    await waitForHistoryEntry(page);
    await page.goBack();
    await expect(visitor.panel).toBeHidden();
    await expect(page.locator("h1")).toHaveText("Prices");
    expect(await page.evaluate("[history.state, popped]")).toEqual([{ route: 7 }, { route: 7 }]);
    await page.goBack();
    await expect(page.locator("h1")).toHaveText("Shop");
  });

  test("minimizing removes the history entry, even after reload", async ({ page, server, site, visitor }) => {
    serveTwoPages(site, server);
    await page.goto(site.url);
    await followLink(page, "Prices");
    for (const reloads of [false, true]) {
      await visitor.open();
      await waitForHistoryEntry(page);
      if (reloads) {
        await page.reload();
      }
      await page.getByRole("button", { name: "Minimize chat" }).tap();
      await expect.poll(() => page.evaluate("history.state")).toBeNull();
    }
    await page.goBack();
    await expect(page.locator("h1")).toHaveText("Shop");
  });

  test("# link opens the widget; closing causes no Turbo visit", async ({ page, server, site, visitor }) => {
    const body =
      '<input aria-label="Street"><a href="#" data-turbo="false" onclick="deskbell.open()">Ask</a>';
    site.addPage("/", pageWithWidget(server, body, PAGE_SWAP_LIBRARIES.Turbo(site)));
    await page.goto(site.url);
    await page.getByLabel("Street").fill("12 Elm St");
    await page.evaluate("addEventListener('turbo:visit', () => (window.visited = true))");
    for (const open of [visitor.button, page.getByRole("link", { name: "Ask" })]) {
      await open.tap();
      await waitForHistoryEntry(page);
      await page.getByRole("button", { name: "Minimize chat" }).tap();
      await expect.poll(() => page.evaluate("history.state?.['deskbell:open']")).toBeUndefined();
    }
    expect(await page.evaluate("window.visited")).toBeUndefined();
    await expect(page.getByLabel("Street")).toHaveValue("12 Elm St");
  });

  test("repeated opening and closing adds one history entry", async ({ page, server, site, visitor }) => {
    serveTwoPages(site, server);
    await page.goto(site.url);
    const before = await page.evaluate<number>("history.length");
    for (let round = 0; round < 3; round += 1) {
      await visitor.open();
      await waitForHistoryEntry(page);
      await page.evaluate("deskbell.close()");
    }
    expect(await page.evaluate("history.length")).toBe(before + 1);
  });

  test("closing the widget doesn't cancel a navigation", async ({ page, server, site, visitor }) => {
    serveTwoPages(site, server);
    await page.goto(site.url);
    await visitor.open();
    await page.evaluate("deskbell.close(); location.href = '/prices'");
    await expect(page.locator("h1")).toHaveText("Prices");
    await expect(visitor.button).toHaveAttribute("aria-expanded", "false");
  });
});

test("This is urgent stays checked until its message is sent", async ({ page, server, visitor }) => {
  server.chat.info.contact_first = false;
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  const checkbox = page.getByRole("checkbox", { name: "This is urgent" });
  await checkbox.check();

  await page.getByLabel("Minimize chat").click();
  await visitor.open();
  await expect(checkbox).toBeChecked();
  await visitor.reload();
  await expect(checkbox).toBeChecked();

  await visitor.sendFirstMessage();
  await expect(page.getByRole("checkbox", { name: "This is urgent", checked: true })).toBeHidden();
});
