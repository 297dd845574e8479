/** The "My notifications" page and the install card that links to it, on each device type. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { button } from "../buttons.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { pushStateOf } from "../fake/admin/push.ts";
import { ANDROID, emulateInstalledApp, iphone, linkNumber } from "./device-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";

const card = (page: Page) => page.getByRole("region", { name: "Deskbell app" });

for (const [name, device, instructions] of [
  ["Safari", iphone("18_0"), "Add to Home Screen"],
  ["another app", iphone("18_0", "Mobile/15E148"), "Open this page in Safari first."],
  ["an old iPhone", iphone("16_3"), "require iOS 16.4 or later"],
  ["Android without an install prompt", ANDROID, "Open the ⋮ menu"],
] as const) {
  test.describe(() => {
    test.use(device);
    test(`${name}: install instructions remain after dismissing the card`, async ({ page, server }) => {
      await page.goto(server.url);
      await expect(card(page)).toContainText(instructions);
      await expectAccessible(page);
      await button(page, "Don't show again").click();
      await page.goto(`${server.url}/phone`);
      await expect(page.getByRole("main")).toContainText(instructions);
      await page.getByRole("link", { name: /Live Chat|Chats/ }).click();
      await expect(page.getByText("No open chats")).toBeVisible();
      await expect(card(page)).toHaveCount(0);
    });
  });
}

test.describe("on Android", () => {
  test.use(ANDROID);

  test("Install opens the prompt, and declining hides the card for a month", async ({ page, server }) => {
    await page.clock.install();
    await page.goto(server.url);
    await page.evaluate(() => {
      const prompt = async () => ({ outcome: "dismissed" });
      dispatchEvent(Object.assign(new Event("beforeinstallprompt"), { prompt }));
    });
    await button(page, "Install").click();
    await expect(card(page)).toHaveCount(0);
    await page.clock.setSystemTime(Date.now() + 31 * 86_400_000);
    await page.reload();
    await expect(card(page)).toBeVisible();
  });

  test("card links to notification setup in the installed app", async ({ page, context, server }) => {
    await emulateInstalledApp(context);
    await page.goto(server.url);
    await card(page).getByRole("link", { name: "Set up notifications" }).click();
    await expect(page.getByRole("heading", { name: "Added to your home screen" })).toBeVisible();
    await page.getByRole("link", { name: "Back to all chats" }).click();
    await expect(card(page)).toBeVisible();
  });
});

test("page explains blocked notifications; admins can link their number", async ({ page, server, db }) => {
  const dana = noticesOf(db).addRecipient("Dana", "+14155552671", { verified: false });
  await page.goto(`${server.url}/phone`);
  await expect(page.getByRole("img", { name: `QR code for ${server.url}/phone` })).toBeVisible();
  await page.getByRole("button", { name: "Link to me" }).click();
  await expect(page.getByText("is confirmed")).toBeVisible();
  expect(dana.user_id).toBe(db.me.id);
  pushStateOf(db).publicKey = null;
  await page.reload();
  await expect(
    page.getByText("This server can't send push notifications while the app is closed"),
  ).toBeVisible();
});

test("page shows a network error and recovers automatically", async ({ page, server }) => {
  await page.route("**/me/push", (route) => route.abort());
  await page.goto(`${server.url}/phone`);
  await expect(page.getByRole("alert")).toContainText("Couldn't reach the server");
  await page.unroute("**/me/push");
  await expect(page.getByRole("list", { name: "Setup steps" })).toBeVisible();
});

test("away shortcut asks for confirmation, and quiet hours and the contact card can be saved", async ({
  page,
  server,
  db,
}) => {
  const dana = linkNumber(db);
  noticesOf(db).businessNumber = "+14155550100";
  await page.goto(`${server.url}/phone?away=2h`);
  await expect(page.getByRole("dialog", { name: "Set yourself as away for 2 hours?" })).toBeVisible();
  expect(db.me.away_until).toBeNull();
  await button(page, "Set as away").click();
  await expect(page.getByText("Status: Back")).toBeVisible();
  await expect(page).toHaveURL(`${server.url}/phone`);

  const download = page.waitForEvent("download");
  await button(page, "Save as contact").click();
  expect(await readFile(await (await download).path(), "utf8")).toContain("TEL;TYPE=CELL:+14155550100\r\n");

  await page.getByRole("radio", { name: "Custom" }).check({ force: true });
  await page.getByLabel("From", { exact: true }).fill("20:00");
  await button(page, "Save").press("Enter");
  await expect.poll(() => dana.quiet_hours?.weekly.monday?.[0]?.from).toBe("20:00");
  await expect(page.getByText("Unsaved changes")).toHaveCount(0);
});

test("log and chat show the push above the text it suppressed", async ({ page, server, db }) => {
  const dana = linkNumber(db);
  const { id } = db.startChat("Ada", "My sink leaks");
  const event = { event_id: crypto.randomUUID(), customer: "Ada" };
  const explanation = {
    title: "They had looked at it in the app.",
    remedy: "Nothing to do.",
    is_routine: true,
  };
  for (const rest of [
    { state: "suppressed", step: "not_sent", reason: "seen", explanation, text_after_s: 60 },
    { provider: "push", shown_at: new Date().toISOString() },
  ] as const) {
    db.recordActivity(id, {
      type: "notice",
      delivery: noticesOf(db).addDelivery("new_chat", dana, 0, { ...event, ...rest }),
    });
  }
  await page.goto(`${server.url}/inbox/${id}`);
  await page.getByText("Push delivered to Dana").click();
  await expect(page.getByRole("log").getByRole("listitem")).toHaveText([
    /^Push · Dana: delivered/,
    /^Dana: not sent\. They had/,
  ]);
  await page.goto(`${server.url}/notifications/log`);
  await expect(page.getByText("No recent texts are confirmed as delivered")).toBeVisible();
  await page.getByRole("button", { name: /delivered to Dana by push in/ }).click();
  await expect(page.getByRole("term")).toHaveText(["Push · Dana", "Text · Dana"]);
  await expect(page.getByRole("definition")).toHaveText([/^Delivered/, /^Text not sent: They had looked/]);
  await expect(page.getByText(explanation.remedy)).toHaveCount(0);
});
