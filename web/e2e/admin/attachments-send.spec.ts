/** Sending photos and PDFs to a customer. */
import type { Page } from "@playwright/test";
import { problem } from "../fake/admin/route-helpers.ts";
import {
  chooseFiles,
  dispatchFile,
  draftAttachments,
  expectLoaded,
  fileStates,
  makePhoto,
  PDF,
  send,
} from "./attachment-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { noteButton, replyBox } from "./live-chat-helpers.ts";

const countStoredFiles = (page: Page) =>
  page.evaluate(async () => {
    let count = 0;
    for (const { name = "" } of await indexedDB.databases()) {
      if (name.startsWith("deskbell:files:")) {
        count += await new Promise<number>((resolve) => {
          const openRequest = indexedDB.open(name);
          // The database was deleted after it was listed.
          openRequest.onupgradeneeded = () => openRequest.transaction?.abort();
          openRequest.onerror = (event) => {
            event.preventDefault();
            resolve(0);
          };
          openRequest.onsuccess = () => {
            const countRequest = openRequest.result.transaction("files").objectStore("files").count();
            countRequest.onsuccess = () => resolve(countRequest.result);
            openRequest.result.close();
          };
        });
      }
    }
    return count;
  });

test("files can be picked, dropped, or pasted, and sent without text", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const sink = await makePhoto(page);
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await chooseFiles(page, sink, { name: "page.jpg", mimeType: "image/jpeg", buffer: Buffer.from("<html>") });
  await expect(
    page.getByText("page.jpg: This file type isn't supported. Choose a photo, video, audio file, or PDF."),
  ).toBeVisible();
  await dispatchFile(page.getByRole("link", { name: "Maria" }), "drop", PDF);
  await dispatchFile(page.getByRole("log"), "drop", PDF);
  await dispatchFile(replyBox(page), "paste", sink);
  await page.getByRole("button", { name: "Remove Photo 3" }).click();
  await expect(draftAttachments(page)).toHaveCount(2);
  await expectAccessible(page);
  await send(page);
  await expect.poll(() => fileStates(db, id)).toEqual(["photo here", "document here"]);
  await expectLoaded(page.getByRole("img", { name: "Your photo" }));
  await expect(page.getByRole("button", { name: "Quote.pdf" })).toBeInViewport();
  await expect.poll(() => countStoredFiles(page)).toBe(0);

  await chooseFiles(page, ...Array(11).fill(PDF));
  await expect(page.getByText("You can attach up to 10 files at a time.")).toBeVisible();
  await expect(draftAttachments(page)).toHaveCount(10);
});

test("draft attachments stay with their chat across a reload", async ({ page, server, db }) => {
  const maria = db.startChat("Maria", "Hello?").id;
  const tom = db.startChat("Tom", "Hi").id;
  await page.goto(`${server.url}/inbox/${maria}`);
  await chooseFiles(page, PDF);
  await page.getByRole("link", { name: /^Tom\b/ }).click();
  await expect(page.getByRole("link", { name: "Maria" })).toContainText("Draft");
  await page.getByPlaceholder("Reply to Tom").fill("Hello Tom");
  await send(page);
  await expect.poll(() => db.messagesOf(tom).length).toBe(2);
  expect(fileStates(db, tom)).toEqual([]);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(draftAttachments(page)).toHaveCount(1);
  await send(page);
  await expect.poll(() => fileStates(db, maria)).toEqual(["document here"]);
});

test("reply keeps its photo while offline and across a reload", async ({ page, context, server, db }) => {
  const sink = await makePhoto(page);
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await chooseFiles(page, sink);
  await expect(draftAttachments(page)).toHaveCount(1);
  await replyBox(page).fill("Like this one?");
  const path = `POST /api/v1/conversations/${id}/messages`;
  server.stubs.set(path, problem("unavailable"));
  await context.setOffline(true);
  await send(page);
  await expect(page.getByText("We'll send the photo when you're back online.")).toBeVisible();
  await context.setOffline(false);
  await page.reload();
  await expectLoaded(page.getByRole("img", { name: "Your photo" }));
  await expect(draftAttachments(page)).toHaveCount(0);
  server.stubs.delete(path);
  // The upload continues even when its chat isn't open.
  await page.goto(`${server.url}/team`);
  await expect.poll(() => fileStates(db, id)).toEqual(["photo here"]);
  expect(db.messagesOf(id).map(({ body }) => body)).toEqual(["Hello?", "Like this one?"]);
});

test("failed files can be retried or removed individually", async ({ page, server, db }) => {
  const sink = await makePhoto(page);
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await chooseFiles(page, sink, PDF, sink);
  await expect(draftAttachments(page)).toHaveCount(3);
  server.stubs.set(`POST /api/v1/conversations/${id}/messages`, problem("files_off"));
  await send(page);
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await expect(draftAttachments(page)).toHaveCount(3);

  server.stubs.clear();
  db.files.rejections.push(problem("files_full"), problem("unreadable_file"));
  await send(page);
  await expect.poll(() => fileStates(db, id)).toEqual(["photo coming", "document coming", "photo here"]);
  await expect(page.getByRole("log")).not.toContainText("· Sent");
  const failure = (text: string) => page.getByRole("alert").filter({ hasText: text });
  await expectAccessible(page);
  await failure("Couldn't send this photo. File storage is full")
    .getByRole("button", { name: "Try again" })
    .click();
  await failure("Couldn't send this file").getByRole("button", { name: "Remove" }).click();
  await expect(page.getByRole("log")).toContainText("The file didn't upload.");
  await expect.poll(() => fileStates(db, id)).toEqual(["photo here", "document coming", "photo here"]);
  await expect.poll(() => countStoredFiles(page)).toBe(0);
});

test("files added to a note are sent only after “Attach to reply”", async ({ page, server, db }) => {
  const { id } = db.startChat("Maria", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await chooseFiles(page, PDF);
  await noteButton(page).click();
  const note = page.getByRole("textbox", { name: "Internal note" });
  await dispatchFile(note, "paste", PDF);
  await expect(
    page.getByText("Notes can't include attachments. These files will stay here, unsent."),
  ).toBeVisible();
  await note.fill("What we paid for the part");
  await note.press("Enter");
  await noteButton(page).click();
  await replyBox(page).press("Enter");
  await replyBox(page).fill("One moment");
  await send(page);
  await expect.poll(() => db.messagesOf(id).at(-1)?.body).toBe("One moment");
  expect(fileStates(db, id)).toEqual([]);
  await page.getByRole("button", { name: "Attach to reply" }).click();
  await send(page);
  await expect.poll(() => fileStates(db, id)).toEqual(["document here", "document here"]);
});

test("files attach from the + menu on mobile and are cleared on logout", async ({ page, server, db }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.url}/inbox/${db.startChat("Maria", "Hello?").id}`);
  await page.getByRole("button", { name: "Photo, voice, quick replies, note" }).click();
  const chooser = page.waitForEvent("filechooser");
  await page.getByRole("menuitem", { name: "Photo, video, or file" }).click();
  await (await chooser).setFiles(PDF);
  await expect(draftAttachments(page)).toHaveCount(1);
  expect(await countStoredFiles(page)).toBe(1);
  await page.goto(server.url);
  await page.getByRole("button", { name: "Dana Whitfield, Available: more" }).click();
  await page.getByRole("menuitem", { name: "Log out" }).click();
  await page
    .getByRole("dialog", { name: "Log out without sending?" })
    .getByRole("button", { name: "Log out" })
    .click();
  await expect(page).toHaveURL(/\/login/);
  await expect.poll(() => countStoredFiles(page)).toBe(0);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain("deskbell:file");
});
