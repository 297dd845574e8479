/** Photos, PDFs and voice messages that customers have sent. */
import { orgOf } from "../fake/admin/organization-state.ts";
import {
  dispatchFile,
  expectLoaded,
  fileStates,
  makePhoto,
  makeSilentWav,
  PDF,
} from "./attachment-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

test("photo uploads, loads, and is removed without layout shift", async ({ page, server, db }) => {
  const { buffer } = await makePhoto(page);
  const { id } = db.startChat("Maria", "Hello?", { minutesAgo: 70 });
  db.files.addVisitorFiles(id, "", [{ kind: "document" }], 61);
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log).toContainText("The file didn't upload. Ask for it again.");
  const [file = ""] = db.files.addVisitorFiles(id, "", [{ kind: "photo" }]);
  await expect(log).toContainText("A photo is uploading…");
  await expect(page.locator("[aria-live=polite] p")).toHaveText("Maria: (photo)");
  const frame = log.locator("[data-kind=photo]");
  const height = (await frame.boundingBox())?.height;

  db.files.set(file, buffer);
  await expectLoaded(log.getByRole("img", { name: "Photo from Maria" }));
  expect((await frame.boundingBox())?.height).toBe(height);

  await log.getByRole("button", { name: "Options for this photo" }).click();
  await page.getByRole("menuitem", { name: "Remove photo…" }).click();
  await expect(page.getByRole("dialog")).toContainText("within a minute, and from backups after 7 days.");
  await page.getByRole("button", { name: "Remove permanently" }).click();
  await expect(log).toContainText("Photo removed");
  await expect(log).toBeFocused();
  await expect(log).toContainText("Dana Whitfield removed a photo");
  expect(fileStates(db, id)).toEqual(["document coming", "photo removed"]);
  expect((await frame.boundingBox())?.height).toBe(height);
});

test("photos, PDFs, and recordings still open after their URLs expire", async ({ page, server, db }) => {
  test.slow();
  const tall = await makePhoto(page);
  const wide = await makePhoto(page, 500, 200);
  const { id } = db.startChat("Maria", "Hello?");
  db.files.addVisitorFiles(id, "Under the sink", [
    { kind: "photo", bytes: tall.buffer },
    { kind: "photo", bytes: wide.buffer },
    { kind: "document", name: PDF.name, bytes: PDF.buffer },
    { kind: "voice", duration_ms: 18_000, bytes: makeSilentWav(18) },
  ]);
  await page.goto(`${server.url}/inbox/${id}`);
  const first = page.getByRole("button", { name: "Photo from Maria" }).first();
  await expectLoaded(first.locator("img"));
  await expectAccessibleEverywhere(page);

  db.files.hour += 1;
  await first.click();
  const viewer = page.getByRole("dialog");
  await expect(viewer.getByRole("img")).toHaveJSProperty("naturalWidth", 300);
  await page.keyboard.press("ArrowRight");
  await expect(viewer).toHaveAccessibleName("Photo 2 of 2");
  await expect(viewer.getByRole("img")).toHaveJSProperty("naturalWidth", 500);
  await expectAccessible(page);
  const saved = page.waitForEvent("download");
  await viewer.getByRole("button", { name: "Download" }).click();
  expect((await saved).url()).toMatch(/full-2\?download$/);
  await page.keyboard.press("Escape");
  await expect(first).toBeFocused();

  db.files.hour += 1;
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Quote.pdf PDF · 48 kB" }).click();
  expect((await download).url()).toMatch(/full-3\?download$/);

  db.files.hour += 1;
  const slider = page.getByRole("slider", { name: "Playback position" });
  await slider.fill("10");
  await slider.press("ArrowRight");
  await expect(slider).toHaveValue("12");
  await page.getByRole("button", { name: "1.5× speed" }).click();
  await page.getByRole("button", { name: "Play voice message, 18 seconds" }).click();
  await expect.poll(async () => Number(await slider.inputValue()), { timeout: 10_000 }).toBeGreaterThan(12);
  await expect(slider).toHaveAttribute("aria-valuetext", "0:00 of 0:18");
  await expect(page.getByRole("button", { name: "Play voice message" })).toBeVisible();
});

test("unplayable recording shows an error, and agents can't remove files", async ({ page, server, db }) => {
  db.me.role = "agent";
  const { id } = db.startChat("Maria", "Hello?");
  db.files.addVisitorFiles(id, "", [{ kind: "voice", duration_ms: 3_000, bytes: Buffer.from("no sound") }]);
  await page.goto(`${server.url}/inbox/${id}`);
  await page.getByRole("button", { name: "Play voice message" }).click();
  await expect(page.getByRole("log")).toContainText(
    "Your browser can't play this voice message. Ask the sender to type it, or call them.",
  );

  await page.getByRole("button", { name: "Options for this" }).click();
  await expect(page.getByRole("menuitem")).toHaveText(["Remove message…"]);
  await page.getByRole("menuitem").click();
  await expect(page.getByText("Ask an administrator", { exact: true })).toBeVisible();
});

test("delete dialog says when files are erased if backups are off", async ({ page, server, db }) => {
  db.files.storage = { used_bytes: 0, max_bytes: 1e9, backup_days: 0, reads_heic: false };
  await page.goto(`${server.url}/inbox/${db.startChat("Maria", "Hello?").id}`);
  await page.getByRole("button", { name: "Delete chat…" }).click();
  await expect(page.getByRole("dialog")).toContainText(
    "The chat and its files will be deleted from the server within a minute.",
  );
});

test("missing file storage hides attachment buttons and explains why", async ({ page, server, db }) => {
  db.files.storage = undefined;
  await page.goto(`${server.url}/widget`);
  const allowed = page.getByRole("switch", { name: "Let customers send photos, files, and voice messages" });
  await expect(allowed).toHaveAccessibleDescription(/Set DESKBELL__FILES__STORE on the server/);
  await expect(allowed).toBeChecked();
  await allowed.click();
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect.poll(() => orgOf(db).site.widget.files_allowed).toBe(false);

  db.startChat("Maria", "Hello?");
  await page.getByRole("link", { name: "Live Chat" }).click();
  await page.getByRole("link", { name: "Maria" }).click();
  await dispatchFile(replyBox(page), "drop", PDF);
  await expect(page.getByText("File storage isn't set up. See Settings")).toBeVisible();
  await expect(page.getByRole("button", { name: /Photo, video, or file|Voice message/ })).toHaveCount(0);
});
