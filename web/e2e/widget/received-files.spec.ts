import { clickButton } from "../buttons.ts";
import {
  chooseFiles,
  expectPhotoRendered,
  makeJpeg,
  makeWav,
  openWidget,
  PDF,
} from "../widget-attachment-helpers.ts";
import { expect, test } from "../widget-fixtures.ts";

test("files appear despite a missed frame and can be removed", async ({ page, server, site, visitor }) => {
  await page.clock.install();
  await openWidget({ server, site, visitor });
  await visitor.sendFirstMessage();
  const picture = server.files.create("photo");
  const pdf = server.files.create("document", undefined, { name: "<b>Offer.pdf" });
  server.chat.addAgentReply("Like this?", [picture, pdf, server.files.create("voice")]);
  await expect(page.getByText("A photo is on its way.")).toBeVisible();
  server.files.completeUpload(picture, await makeJpeg(page));
  server.chat.fileChanged(2);
  await expectPhotoRendered(page.getByRole("link", { name: /^Photo from Dana, \d/ }));
  server.files.completeUpload(pdf, PDF);
  await visitor.waitFor(page.getByRole("link", { name: /^File from Dana.*<b>Offer.pdf/ }));
  await page.clock.fastForward("01:01:00");
  await expect(page.getByText("The voice message didn't come through.")).toBeVisible();
  picture.state = "removed";
  server.chat.fileChanged(2);
  await expect(page.getByText("Photo removed")).toBeVisible();
});

test("expired file URLs are refreshed on the first tap", async ({ page, server, site, visitor }) => {
  await openWidget({ server, site, visitor });
  await visitor.sendFirstMessage();
  const picture = server.files.create("photo", await makeJpeg(page));
  server.chat.addAgentReply("", [picture, server.files.create("voice", makeWav(), { duration_ms: 30_000 })]);
  await expectPhotoRendered(visitor.log);
  await expect.poll(() => server.polls).toContain("0");
  server.files.expireUrls();
  await clickButton(page, "Play");
  await expect(page.getByRole("slider")).not.toHaveValue("0");
  await clickButton(page, "Pause");

  server.files.expireUrls();
  // Simulate waking from sleep, where the tap happens before any timer fires.
  await page.evaluate(() => {
    const later = Date.now() + 3 * 3_600_000;
    addEventListener("click", () => Object.assign(Date, { now: () => later }), true);
  });
  const tab = page.context().waitForEvent("page");
  await page.getByRole("link", { name: /^Photo from/ }).click();
  await expect(await tab).toHaveURL(picture.url ?? "");
});

test("strict CSP shows photos and swaps the player for a link", async ({ page, server, site, visitor }) => {
  const chat = server.url;
  const policy = `default-src 'none'; script-src ${chat}; connect-src ${chat} ${chat.replace("http", "ws")}; require-trusted-types-for 'script'`;
  await openWidget({ server, site, visitor }, { "Content-Security-Policy": policy });
  await chooseFiles(page, await makeJpeg(page));
  await visitor.sendFirstMessage();
  const voice = server.files.create("voice", makeWav(), { duration_ms: 30_000 });
  server.chat.addAgentReply("", [server.files.create("photo", await makeJpeg(page)), voice]);
  await expectPhotoRendered(page.getByRole("link", { name: /^Your photo/ }));
  await expectPhotoRendered(page.getByRole("link", { name: /^Photo from/ }));
  await clickButton(page, "Play");
  await expect(page.getByRole("link", { name: "Play in a new tab" })).toHaveAttribute(
    "href",
    voice.url ?? "",
  );
});
