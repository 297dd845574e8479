import { expectAccessible } from "../accessible.ts";
import { expect, test } from "../fixtures.ts";
import { arrive, choose, expectDrawn, kept, PDF, photo, press, withExif } from "../window-files.ts";

test.beforeEach(({ server, site, visitor }) => arrive({ server, site, visitor }));

test("photo without text starts a chat, shows immediately, and is marked sent only after upload", {
  tag: "@quick",
}, async ({ page, server, visitor }) => {
  let pass = () => {};
  server.files.gate = new Promise((resolve) => {
    pass = resolve;
  });
  expect(server.requests.join()).not.toContain("/widget/files-");
  await choose(page, await photo(page), PDF);
  await expect(page.locator("#body")).toHaveAttribute("placeholder", "Add a message (optional)");
  await expectDrawn(page.getByRole("img", { name: "Photo 1" }));
  await expectAccessible(page);
  await press(page, "Remove: Offer.pdf");
  await press(page, "Send");
  await expectDrawn(visitor.log.getByRole("img", { name: /^Your photo, \d/ }));
  await expect.poll(() => server.chat.log).toMatchObject([{ body: "", files: [{ kind: "photo" }] }]);
  await expect(page.getByText("Sending photo…")).toBeVisible();
  await expect(page.getByText("· Sent")).toBeHidden();
  await expect(page.locator(".bubble, .tray li")).toHaveCount(0);
  pass();
  await expect(page.getByRole("link", { name: /^Your photo/ })).toHaveAttribute("href", /\/files\//);
  await expect(page.getByText("· Sent")).toBeVisible();
  await expect.poll(() => kept(page)).toBe(0);
  await expectAccessible(page);
});

test("photo is resized, rotated, and stripped of location data, even if sent immediately", async ({
  page,
  server,
}) => {
  await choose(page, withExif(await photo(page, 4000, 3000), "12 Harbor Street"));
  await page.locator("#body").fill("Here is the leak");
  await page.keyboard.press("Enter");
  await expect.poll(() => server.files.received.length).toBe(1);
  expect(server.chat.log).toMatchObject([{ body: "Here is the leak", files: [{ state: "here" }] }]);
  const bytes = server.files.received[0] as Buffer;
  expect(bytes.toString("latin1")).not.toMatch(/Exif|Harbor/);
  const seen = await page.evaluate(async (text) => {
    const picture = await createImageBitmap(await (await fetch(`data:image/jpeg;base64,${text}`)).blob());
    const context = new OffscreenCanvas(picture.width, picture.height).getContext("2d");
    context?.drawImage(picture, 0, 0);
    return [picture.width, picture.height, (context?.getImageData(1500, 10, 1, 1).data[0] ?? 0) > 200];
  }, bytes.toString("base64"));
  expect(seen).toEqual([1536, 2048, true]);
});

test("photo survives reloads and network loss, and arrives once", async ({ page, server, visitor }) => {
  await visitor.writeFirst();
  await choose(page, await photo(page));
  await expect.poll(() => kept(page)).toBe(1);
  await visitor.reload();
  await expectDrawn(page.locator(".tray"));
  await expect(page.locator(".who")).toContainText("Dana");
  server.die();
  await page.context().setOffline(true);
  await press(page, "Send");
  await expect(page.getByText("Your photo will be sent when you're back online.")).toBeVisible();
  await page.goto("about:blank");
  await page.context().setOffline(false);
  server.down = false;
  await page.goBack();
  await expect(page.getByRole("link", { name: /^Your photo/ })).toBeVisible();
  expect([server.chat.log.length, server.files.received.length]).toEqual([2, 1]);
  await expect(page.locator(".tray li")).toHaveCount(0);
});

test("rejected file shows an error and can be retried or removed, while the text stays sent", async ({
  page,
  server,
  visitor,
}) => {
  server.files.refusals = [
    { status: 503, code: "files_full" },
    { status: 415, code: "unreadable_file" },
  ];
  await choose(page, await photo(page), PDF);
  await visitor.writeFirst("Both of them");
  await expect(page.getByRole("alert")).toHaveText([
    "Couldn't send this photo. We can't accept files right now. Type a message instead.",
    "Couldn't send this PDF. This file isn't a supported photo or PDF. Choose another one.",
  ]);
  await expect(page.getByText("· Sent")).toBeVisible();
  await page.getByRole("button", { name: "Remove" }).last().click();
  await expect(page.getByRole("alert")).toHaveCount(1);
  await press(page, "Try again");
  await expect(page.getByRole("link", { name: /^Your photo/ })).toBeVisible();
  await expect.poll(() => kept(page)).toBe(0);
  await visitor.reload();
  await expect(page.getByText("The PDF didn't come through.")).toBeVisible();
});

test("unsupported files, HEIC, and more than ten files are rejected before sending", async ({
  page,
  server,
}) => {
  await choose(page, Buffer.from("<html>"));
  await expect(page.getByRole("alert")).toContainText("This file isn't a supported photo or PDF.");
  await choose(page, Buffer.from("\0\0\0\x18ftypheic"));
  await expect(page.getByRole("alert")).toContainText("can't open this HEIC photo");
  await choose(page, ...Array.from({ length: 11 }, () => PDF));
  await expect(page.getByRole("alert")).toHaveText("You can send up to 10 files at a time.");
  await press(page, "Send");
  await expect.poll(() => server.files.received.length).toBe(10);
  expect(server.chat.log[0]?.files).toHaveLength(10);
});

test("files can be dropped and pasted, and copied text pastes as text", async ({ page }) => {
  const cancelled = await page.locator("#body").evaluate((field) => {
    const hand = (type: string, isText = false) => {
      const data = new DataTransfer();
      data.items.add(new File(["%PDF-1.4"], `${type}.pdf`));
      if (isText) for (const kind of ["text/html", "text/plain"]) data.setData(kind, "Words");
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
    return [hand("paste", true), hand("drop"), hand("paste")];
  });
  expect(cancelled).toEqual([false, true, true]);
  await expect(page.locator(".tray li")).toHaveText(["drop.pdf", "paste.pdf"]);
});

test("failed files chunk shows an error and placeholders, and loses nothing", async ({
  page,
  server,
  visitor,
}) => {
  await visitor.writeFirst("Hello");
  await page.route("**/widget/files-*", (route) => route.abort());
  server.chat.agentSays("", [server.files.make("photo", await photo(page))]);
  server.chat.visitorTexts("");
  await expect(page.locator(".bubble")).toHaveText([
    "Hello",
    /^Photo or PDF · No connection/,
    "You replied by text",
  ]);
  await choose(page, PDF);
  await expect(page.getByText("You need to be online to send photos and voice messages.")).toBeVisible();
  await page.unroute("**/widget/files-*");
  await expect(page.locator(".tray li")).toHaveText("Offer.pdf");
  await expectDrawn(visitor.log);
  await expect(page.locator(".bubble")).toHaveText(["Hello", "You replied by text"]);
});

test("rejected first message keeps its files", async ({ page, server }) => {
  server.refusals.push({ status: 422, body: { errors: [{ pointer: "/body" }] } });
  await choose(page, PDF);
  await page.locator("#body").fill("Hello");
  await press(page, "Send");
  await expect(page.locator("#body")).toHaveAttribute("aria-invalid", "true");
  await press(page, "Send");
  await expect.poll(() => server.files.received).toEqual([PDF]);
});

test("first message rejected for its files shows an error", async ({ page, server, visitor }) => {
  server.refusals.push({ status: 422, body: { errors: [{ pointer: "/files" }] } });
  await choose(page, PDF);
  await page.locator("#body").fill("Hello");
  await press(page, "Send");
  await expect(page.getByRole("alert")).toHaveText(
    "We can't accept files right now. Type a message instead.",
  );
  await expect(page.locator("#body")).toHaveValue("Hello");
  await press(page, "Remove: Offer.pdf");
  await expect(page.getByRole("alert")).toBeHidden();
  await press(page, "Send");
  await expect(visitor.log).toContainText("Hello");
  await expect.poll(() => server.chat.log).toMatchObject([{ body: "Hello" }]);
});

test("reset deletes stored files even if the widget isn't loaded", async ({ page, visitor }) => {
  await choose(page, PDF);
  await expect.poll(() => kept(page)).toBe(1);
  await page.evaluate("deskbell.reset()");
  await expect(page.locator(".tray li")).toHaveCount(0);
  await expect.poll(() => kept(page)).toBe(0);

  await choose(page, PDF);
  await expect.poll(() => kept(page)).toBe(1);
  await press(page, "Minimize chat");
  await page.reload();
  await expect(visitor.button).toBeVisible();
  await page.evaluate("deskbell.reset()");
  await expect.poll(() => kept(page)).toBe(0);
});

test("attachment buttons are hidden when files are disabled", async ({ page, server, visitor }) => {
  await expect(page.locator(".box > .icon")).toHaveCount(2);
  server.chat.info.files_allowed = false;
  await visitor.reload();
  await expect(page.locator("[name=urgent]")).toBeVisible();
  await expect(page.locator(".box > .icon")).toHaveCount(0);
});
