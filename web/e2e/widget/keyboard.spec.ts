/** Keystrokes stay in the widget, however the host page handles keys and focus. */
import type { Page } from "@playwright/test";
import type { FakeServer } from "../fake/server.ts";
import { pageWithWidget, serveLibrary } from "../host-pages.ts";
import { expect, test, type Visitor } from "../widget-fixtures.ts";

const SENTENCE = "yes, noon is fine";

async function typeAndSend(page: Page, visitor: Visitor): Promise<void> {
  await visitor.composer.click();
  await page.keyboard.type(SENTENCE);
  await expect(visitor.composer).toHaveValue(SENTENCE);
  await page.keyboard.press("Enter");
  await expect(page.locator(".bubble").last()).toHaveText(SENTENCE);
}

for (const [how, capture] of [
  ["while bubbling", false],
  ["while capturing", true],
] as const) {
  test(`key and wheel events don't reach the page ${how}`, async ({ page, server, site, visitor }) => {
    const script = `<script>window.received = [];
      for (const type of ["keydown", "keypress", "keyup", "wheel", "paste"])
        document.addEventListener(type, (event) => {
          received.push(type);
          if (event.key === "s") search.focus();
          event.preventDefault();
        }, { capture: ${capture}, passive: false })</script>`;
    site.addPage("/", pageWithWidget(server, '<input id="search" aria-label="Search">', script));
    await page.goto(site.url);
    await visitor.startChat();
    await typeAndSend(page, visitor);
    await visitor.composer.hover();
    await page.mouse.wheel(0, 100);
    for (const key of ["ArrowLeft", "Control+v", "Escape"]) {
      await page.keyboard.press(key);
    }
    await expect(visitor.panel).toBeHidden();
    await page.keyboard.press("Space");
    await expect(visitor.panel).toBeVisible();
    expect(await page.evaluate("received")).toEqual([]);

    await page.mouse.click(300, 300);
    await page.keyboard.press("s");
    await expect(page.locator("#search"), "the page's shortcuts still work").toBeFocused();
  });
}

test("Enter sends the first message or focuses the missing field", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator("#name")).toBeVisible();
  for (const key of ["a", "Shift+Enter", "b", "Enter"]) {
    await page.keyboard.press(key);
  }
  await expect(page.locator("#name")).toBeFocused();
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill("(415) 555-2671");
  await page.locator("#body").press("Enter");
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual(["a\nb"]);
});

test("cursor returns to the end of a draft", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  for (const text of ["My sink", " leaks"]) {
    await visitor.open();
    await page.keyboard.type(text);
    await page.keyboard.press("Escape");
  }
  await visitor.open();
  await expect(page.locator("#body")).toHaveValue("My sink leaks");
});

const MODAL_CONTENT = '<button id="inside">Subscribe</button>';
const FOCUS_TRAPS: Record<string, (site: FakeServer) => [body: string, head: string, open: string]> = {
  "a Bootstrap modal": (site) => [
    `<div class="modal" tabindex="-1"><div class="modal-dialog"><div class="modal-content">${MODAL_CONTENT}</div></div></div>`,
    serveLibrary(site, "bootstrap/dist/css/bootstrap.min.css") +
      serveLibrary(site, "bootstrap/dist/js/bootstrap.bundle.min.js"),
    "new bootstrap.Modal('.modal').show()",
  ],
  "the focus-trap library": (site) => [
    `<div id="trap">${MODAL_CONTENT}</div>`,
    serveLibrary(site, "tabbable/dist/index.umd.js") +
      serveLibrary(site, "focus-trap/dist/focus-trap.umd.js"),
    "void focusTrap.createFocusTrap('#trap').activate()",
  ],
  "a trap that recaptures focus": () => [
    `<div role="dialog">${MODAL_CONTENT}</div>`,
    "",
    "inside.focus(); document.addEventListener('focusout', () => inside.focus())",
  ],
  "two modal <dialog>s, the earlier one on top": () => [
    `<dialog id="upper">${MODAL_CONTENT}</dialog><dialog id="lower"><button>Cookies</button></dialog>`,
    "",
    "lower.showModal(); upper.showModal()",
  ],
  "a modal <dialog> within another": () => [
    `<dialog id="outer"><dialog id="inner">${MODAL_CONTENT}</dialog></dialog>`,
    "",
    "outer.showModal(); inner.showModal()",
  ],
  "a styled modal <dialog>": () => [
    `<dialog>${MODAL_CONTENT}</dialog>`,
    "<style>dialog { transform: scale(.9); overflow: hidden } ::backdrop { background: #0008 }</style>",
    "document.querySelector('dialog').showModal()",
  ],
};

for (const [what, trap] of Object.entries(FOCUS_TRAPS)) {
  test(`widget opens and accepts typing over ${what}`, async ({ page, server, site, visitor }) => {
    const [body, head, open] = trap(site);
    site.addPage("/", pageWithWidget(server, body, head));
    await page.goto(site.url);
    await expect(visitor.button).toBeVisible();
    await page.evaluate(open);
    await expect(visitor.button).toBeInViewport({ ratio: 1 });
    await visitor.button.click();
    await page.locator("#body").click();
    await page.keyboard.type("Hello");
    await page.locator("#name").fill("Maria");
    await page.locator("#phone").fill("(415) 555-2671");
    await page.locator("button.primary").click();
    await typeAndSend(page, visitor);
    await page.keyboard.press("Escape");
    await expect(page.locator(".panel")).toBeHidden();
    await expect(page.locator("#inside"), "Escape closes only the chat").toBeVisible();
  });
}

for (const ending of ["close()", "remove()"]) {
  test(`draft and scroll position survive dialog.${ending}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", pageWithWidget(server, `<dialog id="offer">${MODAL_CONTENT}</dialog>`));
    await page.goto(site.url);
    await visitor.startChatAndWaitForAgent();
    for (let line = 1; line <= 20; line += 1) {
      server.chat.addAgentReply(`Line ${line}`);
    }
    const last = page.getByText("Line 20");
    await expect(last).toBeInViewport();
    await visitor.composer.fill("I am at");
    for (const [call, parent] of [
      ["showModal()", "dialog"],
      [ending, "html"],
    ]) {
      await page.evaluate(`offer.${call}`);
      await expect(page.locator(`${parent} > deskbell-chat`)).toBeAttached();
      await expect(last).toBeInViewport();
      await visitor.composer.click();
      await expect(visitor.composer).toHaveValue("I am at");
    }
  });
}

test("Enter and Escape are ignored during IME composition", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  await visitor.composer.fill("水漏れ");
  // Safari signals composition with keyCode 229, Chrome with isComposing.
  for (const composing of [{ keyCode: 229 }, { isComposing: true }]) {
    for (const key of ["Enter", "Escape"]) {
      await visitor.composer.dispatchEvent("keydown", { key, ...composing });
    }
  }
  await visitor.composer.press("End");
  await page.keyboard.insertText("です");
  await page.keyboard.press("Enter");
  await expect(page.locator(".bubble")).toHaveText([/sink/, "水漏れです"]);
});

test("host fields get focus events to and from the widget", async ({ page, server, site, visitor }) => {
  const script = `<script>window.received = [];
    for (const type of ["focusin", "focusout"]) document.addEventListener(type, () => received.push(type))</script>`;
  site.addPage("/", pageWithWidget(server, '<input aria-label="Street">', script));
  await page.goto(site.url);
  await visitor.open();
  await page.evaluate("received = []");
  await page.getByLabel("Street").click();
  await page.locator("#body").click();
  expect(await page.evaluate("received")).toEqual(["focusin", "focusout"]);
});
