/** Voice messages, recorded with Chromium's fake microphone. */

import type { Page } from "@playwright/test";
import { FULL_BROWSER } from "../launch-options.ts";
import { draftAttachments, fileStates, send } from "./attachment-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";

test.use({ launchOptions: FULL_BROWSER, permissions: ["microphone"] });

async function startRecording(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Voice message", exact: true }).click();
  await expect(page.getByRole("timer")).toHaveText(/0:0[1-9] of 2:00/);
}

test("recording can be canceled, deleted, or played and sent", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await startRecording(page);
  await expectAccessible(page);
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(replyBox(page)).toBeFocused();
  await startRecording(page);
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByRole("button", { name: "Delete", exact: true }).click();
  await startRecording(page);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Play voice message" }).click();
  await expect
    .poll(async () => Number(await page.getByRole("slider").inputValue()), { intervals: [50] })
    .toBeGreaterThan(0);
  await send(page);
  await expect.poll(() => fileStates(db, id)).toEqual(["voice here"]);
  expect(db.messagesOf(id)[1]?.files?.[0]?.duration_ms).toBeGreaterThan(499);
});

test("auto-stopped recording stays in its chat with an explanation", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  db.startChat("Tom", "Hi");
  await page.clock.install();
  await page.goto(`${server.url}/inbox/${id}`);
  await startRecording(page);
  await page.getByRole("link", { name: /^Tom\b/ }).click();
  await expect(page.getByRole("link", { name: "Maria" })).toContainText("Draft");
  await expect(draftAttachments(page)).toHaveCount(0);
  await page.getByRole("link", { name: "Maria" }).click();
  await expect(page.getByText(/Recording ended at 0:\d\d\. Send it\?/)).toBeVisible();

  await startRecording(page);
  await page.clock.fastForward(110_000);
  await expect(page.getByRole("timer")).toHaveAttribute("data-late");
  await page.clock.fastForward(10_000);
  await expect(page.getByText("Recording ended at 2:00, the maximum length. Send it?")).toBeVisible();
  await expect(draftAttachments(page)).toHaveCount(2);
});

test("denied microphone access returns focus to the reply field", async ({ page, server, db }) => {
  await page.addInitScript(() => {
    navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException("", "NotAllowedError"));
  });
  await page.goto(`${server.url}/inbox/${db.startChat("Maria", "Hello?").id}`);
  await page.getByRole("button", { name: "Voice message" }).click();
  await expect(page.getByText("Microphone access is blocked.")).toBeVisible();
  await expect(replyBox(page)).toBeFocused();
});
