import { expect, test } from "../fixtures.ts";
import { arrive, choose, expectDrawn, PDF, photo, press, sound } from "../window-files.ts";

test("agent's files appear even if their frame is missed, and disappear when removed", async ({
  page,
  server,
  site,
  visitor,
}) => {
  await page.clock.install();
  await arrive({ server, site, visitor });
  await visitor.writeFirst();
  const [picture, offer] = [
    server.files.make("photo"),
    server.files.make("document", undefined, { name: "<b>Offer.pdf" }),
  ];
  server.chat.agentSays("Like this?", [picture, offer, server.files.make("voice")]);
  await expect(page.getByText("A photo is on its way.")).toBeVisible();
  server.files.arrive(picture, await photo(page));
  server.chat.fileChanged(2);
  await expectDrawn(page.getByRole("link", { name: /^Photo from Dana, \d/ }));
  server.files.arrive(offer, PDF);
  await visitor.waitFor(page.getByRole("link", { name: /^PDF from Dana.*<b>Offer.pdf/ }));
  await page.clock.fastForward("01:01:00");
  await expect(page.getByText("The voice message didn't come through.")).toBeVisible();
  picture.state = "removed";
  server.chat.fileChanged(2);
  await expect(page.getByText("Photo removed")).toBeVisible();
});

test("expired file URLs are refreshed on the first tap", async ({ page, server, site, visitor }) => {
  await arrive({ server, site, visitor });
  await visitor.writeFirst();
  const picture = server.files.make("photo", await photo(page));
  server.chat.agentSays("", [picture, server.files.make("voice", sound(), { duration_ms: 30_000 })]);
  await expectDrawn(visitor.log);
  await expect.poll(() => server.polls).toContain("0");
  server.files.expire();
  await press(page, "Play");
  await expect(page.getByRole("slider")).not.toHaveValue("0");
  await press(page, "Pause");

  server.files.expire();
  // Simulate waking from sleep, where the tap happens before any timer fires.
  await page.evaluate(() => {
    const later = Date.now() + 3 * 3_600_000;
    addEventListener("click", () => Object.assign(Date, { now: () => later }), true);
  });
  const tab = page.context().waitForEvent("page");
  await page.getByRole("link", { name: /^Photo from/ }).click();
  await expect(await tab).toHaveURL(picture.url ?? "");
});

test("strict CSP still shows photos and replaces the player with a link", async ({
  page,
  server,
  site,
  visitor,
}) => {
  const chat = server.url;
  const policy = `default-src 'none'; script-src ${chat}; connect-src ${chat} ${chat.replace("http", "ws")}; require-trusted-types-for 'script'`;
  await arrive({ server, site, visitor }, { "Content-Security-Policy": policy });
  await choose(page, await photo(page));
  await visitor.writeFirst();
  const voice = server.files.make("voice", sound(), { duration_ms: 30_000 });
  server.chat.agentSays("", [server.files.make("photo", await photo(page)), voice]);
  await expectDrawn(page.getByRole("link", { name: /^Your photo/ }));
  await expectDrawn(page.getByRole("link", { name: /^Photo from/ }));
  await press(page, "Play");
  await expect(page.getByRole("link", { name: "Play in a new tab" })).toHaveAttribute(
    "href",
    voice.url ?? "",
  );
});
