import type { Locator } from "@playwright/test";
import { PHONE } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const TARGET_MIN_PX = 44;

interface LayoutShift {
  value: number;
  hadRecentInput: boolean;
}

async function expectTapTargets(targets: Locator): Promise<void> {
  const boxes = await targets.evaluateAll((elements) =>
    elements.map((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      return { name: element.getAttribute("aria-label") ?? element.textContent, left, right, top, bottom };
    }),
  );
  expect(boxes.length).toBeGreaterThan(0);
  for (const box of boxes) {
    const side = Math.min(box.right - box.left, box.bottom - box.top);
    expect(side, `size of ${box.name}`).toBeGreaterThanOrEqual(TARGET_MIN_PX);
    const overlapping = boxes.filter(
      (other) =>
        other !== box &&
        Math.min(box.right, other.right) - Math.max(box.left, other.left) > 0 &&
        Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 0,
    );
    expect(overlapping, `elements overlapping ${box.name}`).toEqual([]);
  }
}

test.describe("on a phone", () => {
  test.use(PHONE);

  test("widget fills the screen and stays above the keyboard", { tag: "@quick" }, async ({
    page,
    server,
    visitor,
  }) => {
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    expect(await visitor.panel.boundingBox()).toEqual({ x: 0, y: 0, width: 360, height: 740 });
    await expect(visitor.panel).toHaveAttribute("aria-modal", "true");
    await page.keyboard.press("Escape");
    await visitor.startChat();
    // Simulate the keyboard shrinking the visual viewport.
    await page.evaluate(() => {
      const viewport = window.visualViewport as VisualViewport;
      Object.defineProperty(viewport, "height", { value: 400 });
      viewport.dispatchEvent(new Event("resize"));
    });
    const composer = await visitor.composer.boundingBox();
    expect((composer?.y ?? 0) + (composer?.height ?? 0)).toBeLessThan(400);
  });

  test("tap targets are large enough and don't overlap", async ({ page, server, visitor }) => {
    await page.goto(`${server.url}/demo`);
    await expectTapTargets(page.locator("deskbell-chat .at > button"));
    await visitor.open();
    await expect(page.locator("[name=urgent]")).toBeVisible();
    const targets = page.locator(".panel button, .panel label:has(input), .panel textarea");
    await expectTapTargets(targets);
    await page.keyboard.press("Escape");
    await page.clock.install();
    await visitor.startChat();
    for (let i = 0; i < 20; i += 1) {
      server.chat.addAgentReply(`Line ${i}`);
    }
    await expect(page.locator(".bubble")).toHaveCount(21);
    server.crash();
    await visitor.composer.fill("Hello?");
    await page.getByRole("button", { name: "Send" }).tap();
    await visitor.waitFor(page.locator(".trouble button"));
    await expectTapTargets(page.locator(".panel button"));
    await page.locator(".stage .scroll").evaluate((element) => element.scrollTo(0, 0));
    await expect(page.locator(".latest")).toBeVisible();
    await expectTapTargets(page.locator(".panel .latest, .panel .composer button, .panel .head button"));
  });

  test("fields use 16px text to prevent zoom on focus", async ({ page, server, visitor }) => {
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    for (const field of await page.locator(".panel input:not([type=checkbox]), .panel textarea").all()) {
      await expect(field).toHaveCSS("font-size", "16px");
    }
  });

  test("full-screen widget traps Tab focus", async ({ page, server, visitor }) => {
    await page.goto(`${server.url}/demo`);
    await visitor.startChat();
    for (let i = 0; i < 8; i += 1) {
      await page.keyboard.press("Tab");
      await expect(visitor.panel.locator(":focus")).toHaveCount(1);
    }
  });
});

for (const width of [320, 360]) {
  test(`no horizontal overflow at ${width} px`, async ({ page, server, visitor }) => {
    await page.setViewportSize({ width, height: 640 });
    await page.goto(`${server.url}/demo`);
    await visitor.startChat(`${"unbreakable".repeat(20)} https://harbor.example/${"x".repeat(200)}`);
    server.chat.addAgentReply("A".repeat(300));
    await expect(page.locator(".bubble")).toHaveCount(2);
    const overflow = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    expect(overflow).toBe(0);
    const scroller = page.locator(".stage .scroll");
    expect(await scroller.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  });
}

for (const [device, options] of Object.entries({ desktop: {}, phone: PHONE })) {
  test.describe(`on a ${device}`, () => {
    test.use(options);
    for (const wait of [0, 1_500]) {
      test(`no layout shift with the widget chunk delayed ${wait} ms`, async ({ page, server, visitor }) => {
        server.addPage(
          "/",
          '<!doctype html><meta name="viewport" content="width=device-width"><title>Shop</title><script src="/widget.js" async></script><body><h1>Shop</h1><p>Things',
        );
        await page.route("**/widget/window-*", async (route) => {
          await new Promise((resolve) => setTimeout(resolve, wait));
          await route.continue();
        });
        await page.addInitScript(() => {
          const shifts: unknown[] = [];
          Object.assign(window, { shifts });
          new PerformanceObserver((list) => {
            // Ignore shifts within 500 ms of user input, and those too small for tools to report.
            for (const entry of list.getEntries() as unknown as LayoutShift[]) {
              if (!entry.hadRecentInput && entry.value > 0.0005) {
                shifts.push(JSON.stringify(entry));
              }
            }
          }).observe({ type: "layout-shift", buffered: true });
        });
        await page.goto(server.url);
        await visitor.startChat();
        server.chat.addAgentReply("Hello");
        await expect(page.locator(".bubble")).toHaveCount(2);
        expect(await page.evaluate("shifts")).toEqual([]);
      });
    }
  });
}

for (const width of [1280, 360]) {
  test(`slow response causes no layout shift at ${width} px`, async ({ page, server, visitor }) => {
    await page.setViewportSize({ width, height: 800 });
    let release = () => {};
    server.gate = new Promise((resolve) => {
      release = resolve;
    });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    const positions = () =>
      page
        .locator("#body, button.primary")
        .evaluateAll((parts) => parts.map((part) => JSON.stringify(part.getBoundingClientRect())));
    await expect(page.locator(".who")).toContainText("Connecting…");
    const before = await positions();
    release();
    await expect(page.locator("[name=urgent]")).toBeVisible();
    expect(await positions()).toEqual(before);

    server.gate = Promise.resolve();
    await page.keyboard.press("Escape");
    await visitor.startChatAndWaitForAgent();
    server.gate = new Promise((resolve) => {
      release = resolve;
    });
    await visitor.reload();
    const field = await visitor.composer.boundingBox();
    release();
    await expect(page.locator("[name=urgent]")).toBeVisible();
    expect(await visitor.composer.boundingBox()).toEqual(field);
  });
}

test("each message uses its own text direction", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("مرحبا");
  server.chat.addAgentReply("Hello");
  await expect(page.locator(".bubble")).toHaveCount(2);
  await expect(page.locator(".bubble").first()).toHaveCSS("direction", "rtl");
  await expect(page.locator(".bubble").last()).toHaveCSS("direction", "ltr");
});

test("reopening time is shown in the visitor's locale", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, open: false, open_again_at: "2030-01-07T08:00:00Z" };
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator(".who")).toContainText(/Back January 7 at 8:00.AM/);
  await expect(page.locator(".notice")).toHaveText("We're away right now.");
});

test("business name stays next to the avatar in right-to-left layouts", async ({ page, server, visitor }) => {
  await page.addInitScript('(window.deskbell ||= []).push(["update", { locale: "ar" }])');
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  const nameRight = await page.locator(".who h2").evaluate((element) => {
    const text = document.createRange();
    text.selectNodeContents(element);
    return text.getBoundingClientRect().right;
  });
  const avatar = await page.locator(".avatar").boundingBox();
  expect((avatar?.x ?? 0) - nameRight).toBeCloseTo(12);
});

test("urgent checkbox and Send don't overlap the draft in LTR or RTL", async ({ page, server, visitor }) => {
  await page.addInitScript('(window.deskbell ||= []).push(["update", { locale: "ar" }])');
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("مرحبا");
  await expect(page.locator("[name=urgent]")).toBeVisible();
  for (const text of ["It is getting worse", "الماء في كل مكان"]) {
    await visitor.composer.fill(text);
    await expectTapTargets(page.locator(".box > :visible"));
  }
});

test("widget fits its content and grows upward to 680 px", async ({ page, server, visitor }) => {
  server.chat.info.contact_first = false;
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator("[name=urgent]")).toBeVisible();
  const bounds = () => visitor.panel.evaluate((panel) => panel.getBoundingClientRect().toJSON());
  const { height, bottom } = await bounds();
  expect(Math.abs(height - 294)).toBeLessThan(10);
  await visitor.sendFirstMessage();
  await expect(page.locator(".who")).toContainText("Dana");
  for (let i = 0; i < 20; i += 1) {
    server.chat.addAgentReply(`Line ${i}`);
  }
  await expect(page.getByText("Line 19")).toBeInViewport();
  expect(await bounds()).toMatchObject({ height: 680, bottom });
});
