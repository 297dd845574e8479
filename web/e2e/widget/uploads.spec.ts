import { expectAccessible } from "../accessibility.ts";
import { clickButton } from "../buttons.ts";
import {
  chooseFiles,
  countStoredFiles,
  expectPhotoRendered,
  makeJpeg,
  openWidget,
  PDF,
  withExif,
} from "../widget-attachment-helpers.ts";
import { expect, test } from "../widget-fixtures.ts";

test.beforeEach(({ server, site, visitor }) => openWidget({ server, site, visitor }));

test("photo without text starts a chat, shows immediately, and is marked sent only after upload", {
  tag: "@quick",
}, async ({ page, server, visitor }) => {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  server.files.gate = promise;
  await chooseFiles(page, await makeJpeg(page), PDF);
  await expect(page.locator("#body")).toHaveAttribute("placeholder", "Add a message (optional)");
  await expectPhotoRendered(page.getByRole("img", { name: "Photo 1" }));
  await expectAccessible(page);
  await clickButton(page, "Remove: Offer.pdf");
  await clickButton(page, "Send");
  await expectPhotoRendered(visitor.log.getByRole("img", { name: /^Your photo, \d/ }));
  await expect.poll(() => server.chat.log).toMatchObject([{ body: "", files: [{ kind: "photo" }] }]);
  await expect(page.getByText("Sending photo…")).toBeVisible();
  await expect(page.getByText("· Sent")).toBeHidden();
  await expect(page.locator(".bubble, .tray li")).toHaveCount(0);
  release();
  await expect(page.getByRole("link", { name: /^Your photo/ })).toHaveAttribute("href", /\/files\//);
  await expect(page.getByText("· Sent")).toBeVisible();
  await expect.poll(() => countStoredFiles(page)).toBe(0);
  await expectAccessible(page);
});

test("immediately sent photo is resized, rotated, and stripped of GPS data", async ({ page, server }) => {
  await chooseFiles(page, withExif(await makeJpeg(page, 4000, 3000), "12 Harbor Street"));
  await page.locator("#body").fill("Here is the leak");
  await page.keyboard.press("Enter");
  await expect.poll(() => server.files.received.length).toBe(1);
  expect(server.chat.log).toMatchObject([{ body: "Here is the leak", files: [{ state: "here" }] }]);
  const bytes = server.files.received[0] as Buffer;
  expect(bytes.toString("latin1")).not.toMatch(/Exif|Harbor/);
  const decoded = await page.evaluate(async (text) => {
    const picture = await createImageBitmap(await (await fetch(`data:image/jpeg;base64,${text}`)).blob());
    const context = new OffscreenCanvas(picture.width, picture.height).getContext("2d");
    context?.drawImage(picture, 0, 0);
    return [picture.width, picture.height, (context?.getImageData(1500, 10, 1, 1).data[0] ?? 0) > 200];
  }, bytes.toString("base64"));
  expect(decoded).toEqual([1536, 2048, true]);
});

test("photo survives reloads and network loss, and arrives once", async ({ page, server, visitor }) => {
  await visitor.sendFirstMessage();
  await chooseFiles(page, await makeJpeg(page));
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await visitor.reload();
  await expectPhotoRendered(page.locator(".tray"));
  await expect(page.locator(".who")).toContainText("Dana");
  server.crash();
  await page.context().setOffline(true);
  await clickButton(page, "Send");
  await expect(page.getByText("Your photo will be sent when you're back online.")).toBeVisible();
  await page.goto("about:blank");
  await page.context().setOffline(false);
  server.down = false;
  await page.goBack();
  await expect(page.getByRole("link", { name: /^Your photo/ })).toBeVisible();
  expect([server.chat.log.length, server.files.received.length]).toEqual([2, 1]);
  await expect(page.locator(".tray li")).toHaveCount(0);
});

test("first photo that's picked offline arrives with its caption, even from the next page", async ({
  page,
  server,
  visitor,
}) => {
  const photo = await makeJpeg(page);
  await page.context().setOffline(true);
  await chooseFiles(page, photo);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await visitor.sendFirstMessage("Here is the leak");

  await page.goto("about:blank");
  await page.context().setOffline(false);
  await page.goBack();

  await expect(page.getByRole("link", { name: /^Your photo/ })).toBeVisible();
  expect(server.chat.log).toMatchObject([{ body: "Here is the leak", files: [{ kind: "photo" }] }]);
});

test("rejected file can be retried or removed; its text stays sent", async ({ page, server, visitor }) => {
  server.files.rejections = [
    { status: 503, code: "files_full" },
    { status: 415, code: "unreadable_file" },
  ];
  await chooseFiles(page, await makeJpeg(page), PDF);
  await visitor.sendFirstMessage("Both of them");
  await expect(page.getByRole("alert")).toHaveText([
    "Couldn't send this photo. We can't accept files right now. Type a message instead.",
    "Couldn't send this file. This file type isn't supported. Choose a photo, video, audio file, or PDF.",
  ]);
  await expect(page.getByText("· Sent")).toBeVisible();
  await page.getByRole("button", { name: "Remove" }).last().click();
  await expect(page.getByRole("alert")).toHaveCount(1);
  await clickButton(page, "Try again");
  await expect(page.getByRole("link", { name: /^Your photo/ })).toBeVisible();
  await expect.poll(() => countStoredFiles(page)).toBe(0);
  await visitor.reload();
  await expect(page.getByText("The file didn't come through.")).toBeVisible();
});

test("unsupported files and over ten files are rejected before sending", async ({ page, server }) => {
  await chooseFiles(page, Buffer.from("<html>"));
  await expect(page.getByRole("alert")).toContainText("This file type isn't supported.");
  await chooseFiles(page, ...Array.from({ length: 11 }, () => PDF));
  await expect(page.getByRole("alert")).toHaveText("You can send up to 10 files at a time.");
  await clickButton(page, "Send");
  await expect.poll(() => server.files.received.length).toBe(10);
  expect(server.chat.log[0]?.files).toHaveLength(10);
});

test("upload shows progress and can be canceled, and the next file is still sent", async ({
  page,
  server,
}) => {
  server.files.gate = new Promise(() => {});
  await chooseFiles(page, Buffer.from("\0\0\0\x10ftypmp42"), Buffer.from("\0\0\0\x10ftypheic"));
  await clickButton(page, "Send");
  await expect(page.getByRole("progressbar")).toHaveAttribute("value", "100");
  await expectAccessible(page);
  server.files.gate = Promise.resolve();
  await page.getByRole("button", { name: "Cancel" }).first().click();
  await expect(page.getByText("The file didn't come through.")).toBeVisible();
  await expect
    .poll(() => server.chat.log[0]?.files)
    .toMatchObject([
      { kind: "video", refused: true },
      { kind: "photo", state: "here" },
    ]);
  await expect.poll(() => countStoredFiles(page)).toBe(0);
});

test("video over a proxy's limit blocks no other file, and fails with a reason", async ({
  page,
  server,
  visitor,
}) => {
  await page.clock.install();
  const video = Buffer.concat([Buffer.from("\0\0\0\x10ftypmp42"), Buffer.alloc(1_500_000)]);
  let refusedUrl: string | undefined;
  await page.route(/conversations.*\/files\//, (route) => {
    refusedUrl ??= route.request().url();
    return route.request().url() === refusedUrl ? route.abort() : route.continue();
  });
  await chooseFiles(page, video, PDF);
  await clickButton(page, "Send");
  await expect(async () => {
    await page.clock.runFor(8_000);
    expect(server.files.received).toEqual([PDF]);
  }).toPass({ intervals: [200] });
  await visitor.waitFor(page.getByRole("alert").filter({ hasText: "The file may be too large." }));
});

test("files can be dropped and pasted, and copied text pastes as text", async ({ page }) => {
  const canceled = await page.locator("#body").evaluate((field) => {
    const dispatchTransfer = (type: string, isText = false) => {
      const data = new DataTransfer();
      data.items.add(new File(["%PDF-1.4"], `${type}.pdf`));
      if (isText) {
        for (const kind of ["text/html", "text/plain"]) {
          data.setData(kind, "Words");
        }
      }
      const init = {
        bubbles: true,
        composed: true,
        cancelable: true,
        dataTransfer: data,
        clipboardData: data,
      };
      return !field.dispatchEvent(
        type === "drop" ? new DragEvent(type, init) : new ClipboardEvent(type, init),
      );
    };
    return [dispatchTransfer("paste", true), dispatchTransfer("drop"), dispatchTransfer("paste")];
  });
  expect(canceled).toEqual([false, true, true]);
  await expect(page.locator(".tray li")).toHaveText(["drop.pdf", "paste.pdf"]);
});

test("until the chunk loads, files are placeholders and can't be attached", async ({
  page,
  server,
  visitor,
}) => {
  await visitor.sendFirstMessage("Hello");
  await page.route("**/widget/files-*", (route) => route.abort());
  await visitor.reload();
  server.chat.addAgentReply("", [server.files.create("photo", await makeJpeg(page))]);
  server.chat.addVisitorSms("");
  await expect(page.locator(".bubble")).toHaveText([
    "Hello",
    /^Photo, video, or file · No connection/,
    "Message from your phone",
  ]);
  await expect(page.locator(".box > .icon").first()).toBeDisabled();
  await page.unroute("**/widget/files-*");
  await expect(page.locator(".box > .icon").first()).toBeEnabled();
  await expectPhotoRendered(visitor.log);
  await expect(page.locator(".bubble")).toHaveText(["Hello", "Message from your phone"]);
});

test("rejected first message keeps its files", async ({ page, server }) => {
  server.rejections.push({ status: 422, body: { errors: [{ pointer: "/body" }] } });
  await chooseFiles(page, PDF);
  await page.locator("#body").fill("Hello");
  await clickButton(page, "Send");
  await expect(page.locator("#body")).toHaveAttribute("aria-invalid", "true");
  await clickButton(page, "Send");
  await expect.poll(() => server.files.received).toEqual([PDF]);
});

test("first message rejected for its files shows an error", async ({ page, server, visitor }) => {
  server.rejections.push({ status: 422, body: { errors: [{ pointer: "/files" }] } });
  await chooseFiles(page, PDF);
  await page.locator("#body").fill("Hello");
  await clickButton(page, "Send");
  await expect(page.getByRole("alert")).toHaveText(
    "We can't accept files right now. Type a message instead.",
  );
  await expect(page.locator("#body")).toHaveValue("Hello");
  await clickButton(page, "Remove: Offer.pdf");
  await expect(page.getByRole("alert")).toBeHidden();
  await clickButton(page, "Send");
  await expect(visitor.log).toContainText("Hello");
  await expect.poll(() => server.chat.log).toMatchObject([{ body: "Hello" }]);
});

test("reset deletes stored files even if the widget isn't loaded", async ({ page, visitor }) => {
  await chooseFiles(page, PDF);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await page.evaluate("deskbell.reset()");
  await expect(page.locator(".tray li")).toHaveCount(0);
  await expect.poll(() => countStoredFiles(page)).toBe(0);

  await chooseFiles(page, PDF);
  await expect.poll(() => countStoredFiles(page)).toBe(1);
  await clickButton(page, "Minimize chat");
  await page.reload();
  await expect(visitor.button).toBeVisible();
  await page.evaluate("deskbell.reset()");
  await expect.poll(() => countStoredFiles(page)).toBe(0);
});

test("attachment buttons are hidden when files are disabled", async ({ page, server, visitor }) => {
  await expect(page.locator(".box > .icon")).toHaveCount(2);
  server.chat.info.files_allowed = false;
  await visitor.reload();
  await expect(page.locator("[name=urgent]")).toBeVisible();
  await expect(page.locator(".box > .icon")).toHaveCount(0);
});

test("End chat waits for an upload", async ({ page, server }) => {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  server.files.gate = promise;
  await chooseFiles(page, await makeJpeg(page));
  await clickButton(page, "Send");
  await expect.poll(() => server.chat.log.length).toBe(1);
  await expect(page.getByText("Sending photo…")).toBeVisible();

  await clickButton(page, "End chat");
  await expect(page.getByText("Still sending…")).toBeVisible();
  await expect(page.getByRole("button", { name: "Remove", exact: true })).toBeHidden();

  release();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  expect(server.chat.log).toMatchObject([{ files: [{ state: "here" }] }]);
});

test("reset() during an upload tells the team that the file won't come", async ({ page, server }) => {
  server.files.gate = new Promise(() => {});
  await chooseFiles(page, Buffer.from("\0\0\0\x10ftypmp42"));
  await clickButton(page, "Send");
  await expect(page.getByRole("progressbar")).toHaveAttribute("value", "100");
  server.files.gate = Promise.resolve();

  await page.evaluate("deskbell.reset()");

  await expect.poll(() => server.chat.log[0]?.files).toMatchObject([{ refused: true }]);
});
