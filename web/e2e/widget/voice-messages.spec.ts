import type { Page } from "@playwright/test";
import { expectAccessible } from "../accessibility.ts";
import { clickButton } from "../buttons.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { countStoredFiles, openWidget } from "../widget-attachment-helpers.ts";
import { expect, test } from "../widget-fixtures.ts";

test.use({
  permissions: ["microphone"],
  launchOptions: FULL_BROWSER,
});

test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const tracks: MediaStreamTrack[] = [];
    const getUserMedia = navigator.mediaDevices?.getUserMedia.bind(navigator.mediaDevices);
    Object.assign(window, { lights: () => tracks.map(({ readyState }) => readyState) });
    if (!getUserMedia) {
      return;
    }
    navigator.mediaDevices.getUserMedia = async (constraints) => {
      const stream = await getUserMedia(constraints);
      tracks.push(...stream.getTracks());
      return stream;
    };
  }),
);

async function startRecording(page: Page): Promise<void> {
  await clickButton(page, "Voice message");
  await expect(page.getByRole("timer")).toHaveText(/^0:0[1-9] of 2:00$/);
}

test("recording can be previewed and sent without text on the standalone page", async ({
  page,
  server,
  visitor,
}) => {
  server.chat.info.contact_first = false;
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.url}/chat`);
  await startRecording(page);
  await expect(page.getByRole("button", { name: "Stop" })).toBeFocused();
  await expectAccessible(page);
  await clickButton(page, "Stop");
  await expect(page.getByRole("button", { name: "Send" })).toBeFocused();
  expect(await page.evaluate("lights()")).toEqual(["ended"]);
  await expect(page.getByRole("alert")).toHaveCount(0);
  await clickButton(page, "Play");
  await expect(page.getByRole("slider")).not.toHaveValue("0");
  await expectAccessible(page);
  await clickButton(page, "Send");
  await expect(visitor.log.getByRole("group", { name: /^Your voice message/ })).toBeVisible();
  await expect.poll(() => server.files.received[0]?.length).toBeGreaterThan(500);
  expect(server.chat.log).toMatchObject([
    { body: "", files: [{ kind: "voice", duration_ms: expect.any(Number) }] },
  ]);
});

test("Cancel and Delete free the microphone and discard audio", async ({ page, server, site, visitor }) => {
  await openWidget({ server, site, visitor });
  await startRecording(page);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await clickButton(page, "Cancel");
  await expect.poll(() => page.evaluate("lights()")).toEqual(["ended"]);
  await startRecording(page);
  await clickButton(page, "Stop");
  await clickButton(page, "Delete");
  await expect(page.getByRole("slider")).toHaveCount(0);
  await expect.poll(() => countStoredFiles(page)).toBe(0);
  expect(await page.evaluate("lights()")).toEqual(["ended", "ended"]);
  expect(server.chat.log).toEqual([]);
});

test("recording stops at two minutes with an alert", async ({ page, server, site, visitor }) => {
  await page.clock.install();
  await openWidget({ server, site, visitor });
  await startRecording(page);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await page.clock.fastForward(109_000);
  await expect(page.getByRole("timer")).toHaveCSS("color", "rgb(179, 38, 30)");
  await page.clock.fastForward(10_000);
  await expect(page.getByRole("alert")).toHaveText("Recording ended at 2:00. Send it?");
});

test("recording survives a reload or closing the widget", async ({ page, server, site, visitor }) => {
  await openWidget({ server, site, visitor });
  await startRecording(page);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await visitor.reload();
  await expect(page.getByRole("alert")).toHaveText(/^Recording ended at 0:0\d. Send it\?$/);
  await startRecording(page);
  await clickButton(page, "Minimize chat");
  await expect.poll(() => page.evaluate("lights()")).toEqual(["ended"]);
  await visitor.open();
  await expect(page.getByRole("slider")).toHaveCount(2);
});

test.describe("without microphone permission", () => {
  test.use({ permissions: [] });

  test("shows an error and focuses the message field", async ({ page, server, site, visitor }) => {
    await openWidget({ server, site, visitor });
    await clickButton(page, "Voice message");
    await expect(page.getByRole("alert")).toContainText("Microphone access is blocked.");
    await expect(page.locator("#body")).toBeFocused();
  });

  test("Permissions-Policy can hide the microphone button", async ({ page, server, site, visitor }) => {
    await openWidget({ server, site, visitor }, { "Permissions-Policy": "microphone=()" });
    await expect(page.locator(".box > .icon")).toHaveAccessibleName("Photo, video, or file");
  });
});
