/** Covers #chat links, custom launchers, the button label, and pages that hide the button. */
import { expectAccessible } from "../accessibility.ts";
import { plainPage } from "../host-pages.ts";
import { test as base, expect } from "../widget-fixtures.ts";

const test = base.extend<{ visit(path: string, html?: string, attributes?: string): Promise<void> }>({
  visit: ({ page, server, site }, use) =>
    use(async (path, html = "", attributes = "") => {
      const snippet = `<script src="${server.url}/widget.js" ${attributes}></script>`;
      site.addPage(new URL(path, site.url).pathname, plainPage(snippet + html));
      await page.goto(site.url + path);
    }),
});

test("#chat link works repeatedly and never scrolls or navigates", async ({ page, site, visit, visitor }) => {
  await visit("/", '<p style="height: 3000px"></p>');
  await page.evaluate(`document.body.insertAdjacentHTML("beforeend", '<a href="/#chat"><b>Ask</b></a>')`);
  const link = page.getByRole("link", { name: "Ask", exact: true });
  await link.scrollIntoViewIfNeeded();
  const before = await page.evaluate("[history.length, scrollY]");
  for (let i = 0; i < 2; i += 1) {
    await link.click();
    await expect(page.locator("#body")).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(visitor.panel).toBeHidden();
    await expect(link).toBeFocused();
  }
  expect(await page.evaluate("[history.length, scrollY]")).toEqual(before);
  expect(page.url()).toBe(`${site.url}/`);
});

test("#chat opens the widget via link, router, or hash change", async ({ page, site, visit, visitor }) => {
  await visit("/prices");
  await visit("/", '<a href="/prices?from=mail#chat">Ask</a>');
  for (const [navigate, expectedPath] of [
    ["document.querySelector('[href*=mail]').click()", "/prices?from=mail"],
    ["history.pushState(null, '', '/drains#chat'); document.body.append('Drains')", "/drains"],
    ["location.hash = 'chat'", "/drains"],
  ] as const) {
    await page.evaluate(navigate);
    await expect(visitor.panel).toBeVisible();
    await expect(page).toHaveURL(site.url + expectedPath);
    await page.keyboard.press("Escape");
    await expect(visitor.panel).toBeHidden();
  }
});

test("router link that changes only the URL opens the widget", async ({ page, site, visit, visitor }) => {
  const route = "event.preventDefault(); event.stopPropagation(); history.pushState(null, '', this.href)";
  await visit("/", `<a href="/quote#chat" onclick="${route}">Ask</a>`);
  await page.waitForLoadState("networkidle");
  await page.getByRole("link", { name: "Ask", exact: true }).click();
  await expect(visitor.panel).toBeVisible();
  await expect(page).toHaveURL(`${site.url}/quote`);
});

test("#chat link does not navigate on a page with <base>", async ({ page, site, visit, visitor }) => {
  await visit("/prices", '<base href="/assets/"><a href="#chat">Ask</a>');
  await page.getByRole("link", { name: "Ask", exact: true }).click();
  await expect(visitor.panel).toBeVisible();
  await expect(page).toHaveURL(`${site.url}/prices`);
});

test("page's own #chat anchor takes precedence", async ({ page, visit, visitor }) => {
  await visit("/#chat", '<a href="#chat">Ask</a><p style="height: 3000px"></p><h2 id="chat">Ours</h2>');
  await page.waitForLoadState("networkidle");
  await page.getByRole("link", { name: "Ask", exact: true }).click();
  await expect(page.locator("#chat")).toBeInViewport();
  await expect(page).toHaveURL(/#chat$/);
  await expect(visitor.button).toHaveAttribute("aria-expanded", "false");
});

test("prefill is a draft and never overwrites typed text", async ({ page, server, visit, visitor }) => {
  await visit("/", '<button id="ask">Ask</button><script>ask.onclick = deskbell.open</script>');
  const prefill = (message: string) => page.evaluate(`deskbell.open({ message: "${message}" })`);
  const field = page.locator("#body");
  await page.locator("#ask").click();
  await expect(field).toHaveValue("");
  for (const message of ["Boilers", "Drains"]) {
    await prefill(message);
    await expect(field).toHaveValue(message);
  }
  await page.keyboard.type(" today");
  await prefill("Boilers");
  await page.keyboard.press("Escape");
  await prefill("Boilers");
  await expect(field).toHaveValue("Drains today");
  await page.keyboard.press("Escape");
  await visitor.startChat("Hello");
  await prefill("Boilers");
  await expect(visitor.composer).toHaveValue("Boilers");
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual(["Hello"]);
});

test("unavailable notice shows even when the button is hidden", async ({ page, server, visit, visitor }) => {
  await visit("/");
  await page.evaluate("deskbell.update({ button: 'none' })");
  server.down = true;
  await page.evaluate("deskbell.open()");
  await expect(page.getByRole("link", { name: "Chat unavailable" })).toBeInViewport({ ratio: 1 });
  await expect(visitor.button).toBeHidden();
  await page.evaluate("deskbell.update({ button: 'auto' })");
  await expect(visitor.button).toBeVisible();
});

test("button label opens the widget and changes on a reply", async ({ page, server, visit, visitor }) => {
  server.appearance.label = "<b>Ask</b> us";
  await visit("/", "<h1>Shop</h1>");
  const label = page.locator("deskbell-chat .label p");
  await expect(label).toHaveText("<b>Ask</b> us");
  await expectAccessible(page);
  await label.click();
  await expect(visitor.panel).toBeVisible();
  await expect(label).toBeHidden();
  await page.keyboard.press("Escape");
  await visitor.startChat();
  await page.keyboard.press("Escape");
  server.chat.addAgentReply("Yes");
  await expect(label).toHaveText("Dana replied");
  await label.click();
  await expect(page.locator(".bubble")).toHaveCount(2);
  await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq: 2 });
  await page.keyboard.press("Escape");
  await expect(label).toHaveText("<b>Ask</b> us");
  await expect(label, "the label hides after first use").toBeHidden();
  await page.reload();
  await expect(label).toBeVisible();
  await page.evaluate("deskbell.update({ label: '' })");
  await expect(label).toBeHidden();
});

test("phones show the reply label but hide the custom label", async ({ page, server, visit, visitor }) => {
  await visit("/", "", 'data-label="Ask us"');
  await expect(page.getByText("Ask us")).toBeVisible();
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(page.getByText("Ask us")).toBeHidden();
  await visitor.startChat();
  await page.keyboard.press("Escape");
  server.chat.addAgentReply("Yes");
  await expect(page.getByText("Dana replied")).toBeInViewport({ ratio: 1 });
});

for (const [where, path, attributes] of [
  ["with a hidden button", "/prices", 'data-button="none"'],
  ["on a page without the button", "/Über uns", ""],
] as const) {
  test(`reply label appears ${where}`, async ({ page, server, visit, visitor }) => {
    server.appearance.hiddenOn = ["/über uns"];
    await visit("/");
    await visitor.startChat();
    await page.keyboard.press("Escape");
    await visit(path, "<h1>Shop</h1>", attributes);
    const replyLabel = page.getByRole("button", { name: "Dana replied" });
    for (const press of [() => replyLabel.click(), () => replyLabel.press("Enter")]) {
      server.chat.addAgentReply("Yes");
      const seq = server.chat.log.length;
      await expect(replyLabel).toBeInViewport({ ratio: 1 });
      expect(await replyLabel.evaluate((element) => innerWidth - element.getBoundingClientRect().right)).toBe(
        20,
      );
      await expect(visitor.button).toBeHidden();
      await expectAccessible(page);
      await press();
      await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq });
      await page.keyboard.press("Escape");
      await expect(visitor.panel).toBeHidden();
      await expect(replyLabel).toBeHidden();
    }
  });
}

for (const [attributes, side] of [
  ["", "right"],
  ['data-position="left"', "left"],
  ['data-locale="ar"', "left"],
  ['data-locale="ar" data-position="right"', "right"],
]) {
  test(`long label fits beside the button on a narrow screen: ${attributes}`, async ({ page, visit }) => {
    await page.setViewportSize({ width: 500, height: 640 });
    await visit("/", "", `data-label="A leak, a cold boiler or a blocked drain? Ask us now" ${attributes}`);
    const label = page.locator("deskbell-chat .label p");
    await expect(label).toBeInViewport({ ratio: 1 });
    const { left, right } = await label.evaluate((element) => element.getBoundingClientRect());
    expect(side === "left" ? left : 500 - right).toBe(20 + 60 + 12);
  });
}

test("hidden pages have no button but can open the widget", async ({ page, server, visit, visitor }) => {
  server.appearance = { hiddenOn: ["/shop"], label: "Ask us" };
  const { promise: gate, resolve: release } = Promise.withResolvers<void>();
  await page.route("**/widget/extras-*", (route) => gate.then(() => route.continue()));
  await visit("/Shop/cart", '<a href="#chat">Help</a>');
  await expect(visitor.button).toBeAttached();
  await expect(visitor.button).toBeHidden();
  release();
  const label = page.getByText("Ask us");
  await expect(label).toBeAttached();
  for (const part of [label, visitor.button]) {
    await expect(part).toBeHidden();
  }

  await page.evaluate("history.pushState(null, '', '/shopping')");
  await expect(label).toBeVisible();
  await visitor.open();
  await page.evaluate("history.back()");
  await expect(visitor.button).toBeHidden();
  await expect(visitor.panel).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(visitor.panel).toBeHidden();
  await page.getByRole("link", { name: "Help" }).click();
  await expect(visitor.panel).toBeVisible();
});
