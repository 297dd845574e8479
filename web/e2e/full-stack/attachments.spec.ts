/** Photos and voice messages between a customer on a poor connection and the team. */

import type { Locator, Page } from "@playwright/test";
import { clickButton } from "../buttons.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { chooseFiles, makeJpeg, withExif } from "../widget-attachment-helpers.ts";
import { Visitor } from "../widget-fixtures.ts";
import { expect, test } from "./harness.ts";
import {
  collectErrors,
  expectMobileFriendly,
  logIn,
  openIsolatedPage,
  PHONE,
  uniqueMarker,
  waitForSmsLink,
} from "./helpers.ts";

test.use({
  network: "slow",
  launchOptions: FULL_BROWSER,
});

const WITH_MICROPHONE = { ...PHONE, permissions: ["microphone"] };

/** About 100 kB of noise, with the EXIF data of a portrait phone photo. */
async function createNoisyPhoto(page: Page): Promise<Buffer> {
  const dataUrl = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 480, height: 320 });
    const noise = Uint8ClampedArray.from({ length: 480 * 320 * 4 }, () => 128 + Math.random() * 127);
    canvas.getContext("2d")?.putImageData(new ImageData(noise, 480), 0, 0);
    return canvas.toDataURL("image/jpeg");
  });
  return withExif(Buffer.from(dataUrl.split(",")[1] ?? "", "base64"), "12 Harbor Street");
}

async function recordVoice(page: Page, buttonName: string): Promise<void> {
  await clickButton(page, buttonName);
  await expect(page.getByRole("timer")).toContainText(/0:0[2-9] of 2:00/);
  await clickButton(page, "Stop");
}

const expectSize = (picture: Locator, size: number[]) =>
  expect
    .poll(() =>
      picture.evaluate(({ naturalWidth, naturalHeight }: HTMLImageElement) => [naturalWidth, naturalHeight]),
    )
    .toEqual(size);

test("photo survives a dropped connection and a reload, and the owner replies with photo and voice", {
  tag: "@quick",
}, async ({ page, browser, harness }) => {
  const [, visitorPage] = await openIsolatedPage(browser, WITH_MICROPHONE);
  const [, phone] = await openIsolatedPage(browser, WITH_MICROPHONE);
  const visitor = new Visitor(visitorPage);
  const marker = uniqueMarker();
  const errors = [visitorPage, phone, page].map(collectErrors);
  await visitorPage.goto(`${harness.config.chat}/chat`);
  await chooseFiles(visitorPage, await createNoisyPhoto(visitorPage));
  await expect(visitorPage.locator(".tray li")).toHaveCount(1);
  await visitorPage.locator("#body").fill(`${marker} Water under the sink`);
  const uploadStarted = visitorPage.waitForRequest((request) => request.method() === "PUT");
  await clickButton(visitorPage, "Send");
  await uploadStarted;
  await visitorPage.goto("about:blank");

  await phone.goto(await waitForSmsLink(harness, `(photo) ${marker}`));
  await clickButton(phone, "Open chat");
  await expect(phone.getByText("A photo is on its way.")).toBeVisible();
  await visitorPage.goto(`${harness.config.chat}/chat`);
  await expectSize(phone.getByRole("img", { name: /^Photo from/ }), [320, 480]);

  await recordVoice(visitorPage, "Voice message");
  await clickButton(visitorPage, "Send");
  const player = phone.getByLabel(/^Voice message from/);
  await expect
    .poll(() => player.evaluate(({ duration }: HTMLAudioElement) => duration > 1 && duration < 30))
    .toBe(true);
  await player.evaluate((audio: HTMLAudioElement) => Object.assign(audio, { loop: true }).play());

  await phone.locator("#chooser").setInputFiles({ name: "tap", mimeType: "", buffer: await makeJpeg(phone) });
  await recordVoice(phone, "Record a voice message");
  await expect(phone.getByRole("button", { name: /^Remove (photo|voice message)$/ })).toHaveCount(2);
  await expectMobileFriendly(phone);
  expect(await player.evaluate(({ paused }: HTMLAudioElement) => paused)).toBe(false);
  await clickButton(phone, "Send");
  await expectSize(phone.getByRole("img", { name: /^Photo from You/ }), [400, 300]);
  await expect(phone.getByLabel(/^Voice message from You/)).toBeVisible();
  expect(await player.first().evaluate(({ paused }: HTMLAudioElement) => paused), "playback continues").toBe(
    false,
  );
  await expect(visitor.log.getByRole("link", { name: /^Photo from/ })).toHaveAttribute("href", /\/files\//);

  await logIn(page, harness);
  await page.getByRole("link", { name: /\(photo, voice 0:0/ }).click();
  await expectSize(page.getByRole("img", { name: /^Photo from/ }).first(), [320, 480]);
  await expectSize(page.getByRole("img", { name: /^Your photo/ }), [400, 300]);
  expect(errors.flat()).toEqual([]);
});

/** A second of WebM video from the browser's own encoder. */
async function recordVideo(page: Page): Promise<Buffer> {
  const bytes = await page.evaluate(async () => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 64, height: 48 });
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: "video/webm" });
    const drawing = setInterval(() => canvas.getContext("2d")?.fillRect(0, 0, 64 * Math.random(), 48), 50);
    const { data } = await new Promise<BlobEvent>((resolve) => {
      recorder.ondataavailable = (event) => event.data.size > 100 && resolve(event);
      recorder.start(1_000);
    });
    clearInterval(drawing);
    return [...new Uint8Array(await data.arrayBuffer())];
  });
  return Buffer.from(bytes);
}

test("video plays for the customer and the team, and other files download", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  const [, visitorPage] = await openIsolatedPage(browser, PHONE);
  const [, phone] = await openIsolatedPage(browser, PHONE);
  const marker = uniqueMarker();
  await visitorPage.goto(`${harness.config.chat}/chat`);
  await chooseFiles(
    visitorPage,
    await recordVideo(visitorPage),
    Buffer.from("#!AMR\n"),
    Buffer.from("II*\0"),
  );
  await expect(visitorPage.locator(".tray li")).toHaveCount(3);
  await visitorPage.locator("#body").fill(marker);
  await clickButton(visitorPage, "Send");
  await phone.goto(await waitForSmsLink(harness, `(photo, video, audio) ${marker}`));
  await clickButton(phone, "Open chat");
  await logIn(page, harness);
  await page.getByRole("link", { name: marker }).click();
  for (const viewer of [visitorPage, phone, page]) {
    await expect(viewer.getByText(/^photo-\w+\.tiff$/)).toBeVisible();
    await expect(viewer.locator("video")).toHaveJSProperty("videoWidth", 64);
  }
  await expectMobileFriendly(phone);
  await expect(page.getByText("Couldn't play this in the browser.")).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Download recording/ }).click();
  expect((await download).suggestedFilename()).toMatch(/^audio-\w+\.amr$/);
});
