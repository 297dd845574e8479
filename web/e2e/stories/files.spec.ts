/** Photos and voice messages between a customer on a poor connection and the team. */

import type { Locator, Page } from "@playwright/test";
import { FULL_BROWSER } from "../browser.ts";
import { Visitor } from "../fixtures.ts";
import { choose, photo, press, withExif } from "../window-files.ts";
import { complaintsOf, expectFitForAPhone, linkIn, logIn, PHONE, person, sign } from "./people.ts";
import { expect, test } from "./stage.ts";

test.use({
  line: "slow",
  launchOptions: FULL_BROWSER,
});

const WITH_MICROPHONE = { ...PHONE, permissions: ["microphone"] };

/** About 100 kB of noise, with the EXIF data of a portrait phone photo. */
async function leak(page: Page): Promise<Buffer> {
  const address = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 480, height: 320 });
    const grain = Uint8ClampedArray.from({ length: 480 * 320 * 4 }, () => 128 + Math.random() * 127);
    canvas.getContext("2d")?.putImageData(new ImageData(grain, 480), 0, 0);
    return canvas.toDataURL("image/jpeg");
  });
  return withExif(Buffer.from(address.split(",")[1] ?? "", "base64"), "12 Harbor Street");
}

async function speak(page: Page, microphone: string): Promise<void> {
  await press(page, microphone);
  await expect(page.getByRole("timer")).toContainText(/0:0[2-9] of 2:00/);
  await press(page, "Stop");
}

const expectSize = (picture: Locator, size: number[]) =>
  expect
    .poll(() =>
      picture.evaluate(({ naturalWidth, naturalHeight }: HTMLImageElement) => [naturalWidth, naturalHeight]),
    )
    .toEqual(size);

test("photo survives a dropped connection and a reload, and the owner replies with photo and voice", {
  tag: "@quick",
}, async ({ page, browser, stage }) => {
  const [[, window], [, phone]] = [
    await person(browser, WITH_MICROPHONE),
    await person(browser, WITH_MICROPHONE),
  ];
  const [visitor, mark, complaints] = [new Visitor(window), sign(), [window, phone, page].map(complaintsOf)];
  await window.goto(`${stage.scene.chat}/chat`);
  await choose(window, await leak(window));
  await window.locator("#body").fill(`${mark} Water under the sink`);
  const isOnItsWay = window.waitForRequest((request) => request.method() === "PUT");
  await press(window, "Send");
  await isOnItsWay;
  await window.goto("about:blank");

  await phone.goto(await linkIn(stage, `(photo) ${mark}`));
  await press(phone, "Open chat");
  await expect(phone.getByText("A photo is on its way.")).toBeVisible();
  await window.goto(`${stage.scene.chat}/chat`);
  await expectSize(phone.getByRole("img", { name: /^Photo from/ }), [320, 480]);

  await speak(window, "Voice message");
  await press(window, "Send");
  const player = phone.getByLabel(/^Voice message from/);
  await expect
    .poll(() => player.evaluate(({ duration }: HTMLAudioElement) => duration > 1 && duration < 30))
    .toBe(true);
  await player.evaluate((audio: HTMLAudioElement) => Object.assign(audio, { loop: true }).play());

  await phone.locator("#chooser").setInputFiles({ name: "tap", mimeType: "", buffer: await photo(phone) });
  await speak(phone, "Record a voice message");
  await expect(phone.getByRole("button", { name: /^Remove (photo|voice message)$/ })).toHaveCount(2);
  await expectFitForAPhone(phone);
  expect(await player.evaluate(({ paused }: HTMLAudioElement) => paused)).toBe(false);
  await press(phone, "Send");
  await expectSize(phone.getByRole("img", { name: /^Photo from You/ }), [400, 300]);
  await expect(phone.getByLabel(/^Voice message from You/)).toBeVisible();
  expect(await player.first().evaluate(({ paused }: HTMLAudioElement) => paused), "it plays on").toBe(false);
  await expect(visitor.log.getByRole("link", { name: /^Photo from/ })).toHaveAttribute("href", /\/files\//);

  await logIn(page, stage);
  await page.getByRole("link", { name: /\(photo, voice 0:0/ }).click();
  await expectSize(page.getByRole("img", { name: /^Photo from/ }).first(), [320, 480]);
  await expect(page.getByRole("img", { name: /^Photo from/ })).toHaveCount(2);
  expect(complaints.flat()).toEqual([]);
});
