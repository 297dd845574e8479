import { expectAccessible } from "../accessibility.ts";
import { recordAnnouncements } from "../screen-reader.ts";
import { expect, test } from "../widget-fixtures.ts";

/** Disable animations so color contrast is measured reliably. */
test.use({ contextOptions: { reducedMotion: "reduce" } });

const hostPage = (lang: string, dir: string) => `<!doctype html>
  <html lang="${lang}" dir="${dir}"><meta name="viewport" content="width=device-width"><title>Shop</title>
  <script src="/widget.js" data-fallback-url="/contact" async></script><body><main><h1>Shop</h1></main>`;

const variants = [
  { name: "in light mode" },
  { name: "in dark mode", colorScheme: "dark" },
  { name: "from right to left", lang: "ar", dir: "rtl" },
  { name: "at 320 pixels", width: 320 },
  { name: "at 200% zoom", width: 640, height: 400 },
] as const;

for (const variant of variants) {
  const {
    name,
    lang = "en",
    dir = "ltr",
    width = 1280,
    height = 800,
  } = { lang: undefined, ...variant } as Variant;
  test(`no axe violations in any state ${name}`, async ({ page, server, visitor }) => {
    await page.clock.install();
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme: "colorScheme" in variant ? variant.colorScheme : "light" });
    server.addPage("/", hostPage(lang, dir));
    await page.goto(server.url);
    await expect(visitor.button).toBeVisible();
    await expectAccessible(page);

    await visitor.open();
    await expect(page.locator("[name=urgent]")).toBeVisible();
    await expectAccessible(page);
    await page.locator("button.primary").click();
    await expect(page.locator("[aria-invalid=true]").first()).toBeVisible();
    await expectAccessible(page);
    await page.keyboard.press("Escape");

    await visitor.startChatAndWaitForAgent();
    for (let i = 0; i < 12; i += 1) {
      server.chat.addAgentReply(`See https://harbor.example/${i}`);
    }
    server.chat.sendAgentTyping();
    await expect(page.locator(".typing")).toBeVisible();
    await page.locator("[name=urgent]").click();
    await expectAccessible(page);
    await page.locator(".stage .scroll").evaluate((element) => element.scrollTo(0, 0));
    await expect(page.locator(".latest")).toBeVisible();
    await expectAccessible(page);

    const reopensAt = new Date(Date.now() + 40_000_000).toISOString();
    server.chat.setStatus({ open: false, agent: null, open_again_at: reopensAt, closed: true });
    await expect(page.locator(".notice")).toHaveCount(2);
    await expectAccessible(page);

    server.crash();
    await visitor.send("Are you there?");
    await visitor.waitFor(page.locator(".trouble"));
    await visitor.waitFor(page.locator(".notice a"));
    await expect(page.locator(".notice"), "no extra away notice appears").toHaveCount(1);
    await expectAccessible(page);
  });
}

test("duplicates, reconnects, and reloads don't repeat announcements", async ({ page, server, visitor }) => {
  const announcements = await recordAnnouncements(page);
  /** Waits for exactly these announcements since the previous call. */
  const expectAnnouncements = async (expected: string[]) => {
    const announced: string[] = [];
    const listen = async () => {
      announced.push(...(await announcements()).map((text) => text.replace(/ \d+:\d\d\s[AP]M$/, "")));
      return announced;
    };
    await expect.poll(listen).toEqual(expected);
  };
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await visitor.startChatAndWaitForAgent();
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
  expect(live?.value.value, "computed aria-live value").toBe("polite");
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
  await page.evaluate(() => "flush work triggered by the response");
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
