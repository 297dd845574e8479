/** Pages that were opened before an upgrade run the old main bundle, and load their chunks from the new server. */
import { readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { clickButton } from "../buttons.ts";
import { fakeJwt } from "../host-pages.ts";
import { chooseFiles, PDF } from "../widget-attachment-helpers.ts";
import { expect, test } from "../widget-fixtures.ts";

const CHUNKS = new URL("../../widget/dist/widget/", import.meta.url);
const OLD_MAIN_BUNDLE = fileURLToPath(new URL("../../widget/legacy/window.min.js", import.meta.url));

const chunkName = (path: string) => /([\w-]+)-\w+\.js$/.exec(path)?.[1];

test("old main bundle works with every chunk of the current build", async ({ page, server, visitor }) => {
  const files = await readdir(CHUNKS);
  const requested = new Set<string | undefined>();
  // Like chat-api, respond to any hash with the current chunk of that name.
  await page.route("**/widget/*.js*", (route) => {
    const name = chunkName(new URL(route.request().url()).pathname);
    requested.add(name);
    if (name === "window") {
      return route.fulfill({ path: OLD_MAIN_BUNDLE });
    }
    const file = files.find((candidate) => chunkName(candidate) === name);
    return route.fulfill(file ? { path: fileURLToPath(new URL(file, CHUNKS)) } : { status: 404 });
  });
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  server.postChat.asks = true;
  await page.goto(`${server.url}/demo`);

  await visitor.startChatWithPhone("My sink is leaking");
  await expect.poll(() => server.chat.contactChanges).toMatchObject([{ agrees_to_texts: true }]);

  const token = fakeJwt({ sub: "7", name: "Maria" });
  await page.evaluate(`deskbell.identify({ token: "${token}" })`);
  await expect.poll(() => server.chat.contactChanges.at(-1)).toEqual({ customer_token: token });

  await chooseFiles(page, PDF);
  await expect(page.getByRole("button", { name: "Remove: Offer.pdf" })).toBeVisible();
  await clickButton(page, "Send");
  await expect.poll(() => server.chat.log[1]?.files?.length).toBe(1);

  server.chat.addAgentReply("It's fixed.");
  server.chat.setStatus({ closed: true });
  await clickButton(page, "Yes");
  await expect.poll(() => server.postChat.ratings).toEqual([{ rating: "good" }]);

  await page.evaluate("deskbell.update({ locale: 'de' })");
  await expect(page.locator(".hello")).toHaveText("Wie können wir helfen?");
  expect([...requested]).toEqual(expect.arrayContaining(["later", "login", "files", "after", "words-de"]));
});
