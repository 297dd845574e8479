import { expectAccessible } from "../accessibility.ts";
import { expect, test } from "../fixtures.ts";
import { recordAnnouncements } from "../screen-reader.ts";

/** Disable animations so color contrast is measured reliably. */
test.use({ contextOptions: { reducedMotion: "reduce" } });

const page = (lang: string, dir: string) => `<!doctype html>
  <html lang="${lang}" dir="${dir}"><meta name="viewport" content="width=device-width"><title>Shop</title>
  <script src="/widget.js" data-fallback-url="/contact" async></script><body><main><h1>Shop</h1></main>`;

const variants = [
  { name: "in light colours" },
  { name: "in dark colours", colorScheme: "dark" },
  { name: "from right to left", lang: "ar", dir: "rtl" },
  { name: "at 320 pixels", width: 320 },
  { name: "at 200 % zoom", width: 640, height: 400 },
] as const;

for (const variant of variants) {
  const {
    name,
    lang = "en",
    dir = "ltr",
    width = 1280,
    height = 800,
  } = { lang: undefined, ...variant } as Variant;
  test(`no axe violations in any state ${name}`, async ({ page: tab, server, visitor }) => {
    await tab.clock.install();
    await tab.setViewportSize({ width, height });
    await tab.emulateMedia({ colorScheme: "colorScheme" in variant ? variant.colorScheme : "light" });
    server.addPage("/", page(lang, dir));
    await tab.goto(server.url);
    await expect(visitor.button).toBeVisible();
    await expectAccessible(tab);

    await visitor.open();
    await expect(tab.locator("[name=urgent]")).toBeVisible();
    await expectAccessible(tab);
    await tab.locator("button.primary").click();
    await expect(tab.locator("[aria-invalid=true]").first()).toBeVisible();
    await expectAccessible(tab);
    await tab.keyboard.press("Escape");

    await visitor.startChat();
    await expect(tab.locator(".who")).toContainText("Dana");
    for (let i = 0; i < 12; i += 1) server.chat.addAgentReply(`See https://harbor.example/${i}`);
    server.chat.sendAgentTyping();
    await expect(tab.locator(".typing")).toBeVisible();
    await tab.locator("[name=urgent]").click();
    await expectAccessible(tab);
    await tab.locator(".stage .scroll").evaluate((element) => element.scrollTo(0, 0));
    await expect(tab.locator(".latest")).toBeVisible();
    await expectAccessible(tab);

    const reopensAt = new Date(Date.now() + 40_000_000).toISOString();
    server.chat.setStatus({ open: false, agent: null, open_again_at: reopensAt, closed: true });
    await expect(tab.locator(".notice")).toHaveCount(2);
    await expectAccessible(tab);

    server.crash();
    await visitor.send("Are you there?");
    await visitor.waitFor(tab.locator(".trouble"));
    await visitor.waitFor(tab.locator(".notice a"));
    await expect(tab.locator(".notice"), "who is away does not matter now").toHaveCount(1);
    await expectAccessible(tab);
  });
}

test("duplicates, reconnects, and reloads don't repeat announcements", async ({ page, server, visitor }) => {
  const announcements = await recordAnnouncements(page);
  /** Waits for exactly these announcements since the previous call. */
  const expectAnnouncements = async (expected: string[]) => {
    const heard: string[] = [];
    const listen = async () => {
      heard.push(...(await announcements()).map((text) => text.replace(/ \d+:\d\d\s[AP]M$/, "")));
      return heard;
    };
    await expect.poll(listen).toEqual(expected);
  };
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  await expect(page.locator(".who")).toContainText("Dana");
  await expect(visitor.replyChannelHint).toContainText("We'll reply here.");
  await visitor.send("Mine");
  await expect(page.locator(".meta").last()).toContainText("Sent");
  await expectAnnouncements([
    "Thanks, Maria. We got your message.",
    "We'll reply here. We may also contact you at (415) 555-2671 .",
    "You : Mine",
  ]);

  server.chat.sendAgentTyping();
  await expect(page.locator(".typing")).toBeVisible();
  server.chat.copies = [2];
  server.chat.addAgentReply("Yours");
  server.chat.markSeenByAgent();
  await expect(page.getByText("Seen")).toBeVisible();
  server.chat.setStatus({ agent: "Lee" });
  await expect(page.locator(".who")).toContainText("Lee");
  await expectAnnouncements(["Dana is typing…", "Dana : Yours"]);

  server.chat.closeSockets(1012);
  server.chat.addAgentReply("Missed");
  await visitor.waitFor(page.getByText("Missed"));
  await expectAnnouncements(["Lee : Missed"]);

  server.chat.hold();
  await visitor.reload();
  server.chat.release();
  await expect(page.locator(".bubble")).toHaveCount(4);
  await expectAnnouncements([]);
  server.chat.addAgentReply("New");
  await expect(page.locator(".bubble")).toHaveCount(5);
  await expectAnnouncements(["Lee : New"]);

  const chromium = await page.context().newCDPSession(page);
  const { nodes } = await chromium.send("Accessibility.getFullAXTree");
  const log = nodes.find(({ role }) => role?.value === "log");
  const live = log?.properties?.find(({ name }) => name === "live");
  expect(live?.value.value, "what the browser tells the screen reader").toBe("polite");
});

test("confirmation received before the first render is announced", async ({ page, server, visitor }) => {
  const announcements = await recordAnnouncements(page);
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await page.locator("#name").fill("Maria");
  await page.locator("#phone").fill("(415) 555-2671");
  await page.locator("#body").fill("My sink is leaking");
  await page.clock.pauseAt(Date.now() + 60_000);
  const response = page.waitForResponse(/conversations$/);
  await page.locator("button.primary").click();
  await (await response).finished();
  await page.evaluate(() => "what it began by this answer is over");
  await visitor.waitFor(page.getByText("We got your message"));
  expect((await announcements()).filter((text) => text.includes("We got your message"))).toHaveLength(1);
});

interface Variant {
  name: string;
  lang?: string;
  dir?: string;
  width?: number;
  height?: number;
}
