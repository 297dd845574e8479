/** Events delivered to the host page through `deskbell.on`. */
import type { Page } from "@playwright/test";
import { plainPage } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const LISTENER_SCRIPT = `<script>
  received = [];
  deskbell = [["on", "opened", () => { throw new Error("the page's own"); }]];
  for (const event of ["opened", "closed", "started", "answered", "unread"])
    deskbell.push(["on", event, (...given) => received.push([event, ...given].join(" ").trim())]);
</script>`;

const receivedEvents = (page: Page) => page.evaluate<string[]>("received");

test.beforeEach(async ({ page, server, site }) => {
  site.addPage("/", plainPage(`${LISTENER_SCRIPT}<script src="${server.url}/widget.js" async></script>`));
  await page.goto(site.url);
});

test("each event fires once despite a throwing listener and reloads", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  await visitor.startChat();
  await visitor.send("And the tap");
  await expect.poll(() => server.chat.log.length).toBe(2);
  server.chat.addAgentReply("Yes");
  await expect.poll(() => receivedEvents(page)).toEqual(["opened", "started", "answered"]);
  await visitor.read("Yes");
  await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq: 3 });

  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveCount(3);
  await page.evaluate("deskbell.open()");
  await page.evaluate("deskbell.close(); deskbell.close()");
  server.chat.addAgentReply("At two?");
  await expect
    .poll(async () => (await receivedEvents(page)).sort())
    .toEqual(["answered", "closed", "unread 1"]);

  await page.reload();
  await expect.poll(() => receivedEvents(page)).toEqual(["unread 1"]);
  await visitor.open();
  await expect.poll(() => receivedEvents(page)).toEqual(["unread 1", "opened", "unread 0"]);
});

test("started fires only after the server has the message", async ({ page, server, visitor }) => {
  await visitor.open();
  await expect(page.locator("#name")).toBeVisible();
  const { promise, resolve: release } = Promise.withResolvers<void>();
  server.gate = promise;
  await page.keyboard.press("Escape");
  await visitor.startChat();
  await expect.poll(() => receivedEvents(page)).toEqual(["opened", "closed", "opened"]);
  release();
  await expect.poll(() => receivedEvents(page)).toEqual(["opened", "closed", "opened", "started"]);
});

test("answered fires for a missed reply, but not for a read one", async ({ page, server, site, visitor }) => {
  await visitor.startChat();
  await expect.poll(() => server.chat.connections).toBe(1);
  server.chat.addAgentReply("Yes");
  await visitor.read("Yes");
  await expect.poll(() => server.chat.received).toContainEqual({ type: "seen", seq: 2 });
  await page.evaluate("deskbell.close(); localStorage.removeItem('deskbell:told')");
  await page.goto("about:blank");
  server.chat.addAgentReply("At two?");
  await page.goto(site.url);
  await expect.poll(async () => (await receivedEvents(page)).sort()).toEqual(["answered", "unread 1"]);
});

test("answered fires in only one of two tabs", async ({ page, context, server, site, visitor }) => {
  await visitor.startChat();
  await expect.poll(() => receivedEvents(page)).toContain("started");
  await page.evaluate("deskbell.close()");
  const other = await context.newPage();
  await other.goto(site.url);
  await expect.poll(() => server.chat.connections).toBe(2);
  for (const body of ["a", "b", "c"]) {
    server.chat.addAgentReply(body);
  }
  for (const tab of [page, other]) {
    await expect.poll(() => receivedEvents(tab)).toContain("unread 3");
  }
  const oneTimeEvents = async () =>
    [...(await receivedEvents(page)), ...(await receivedEvents(other))].filter((event) =>
      /started|answered/.test(event),
    );
  await expect.poll(oneTimeEvents).toEqual(["started", "answered", "answered", "answered"]);
});
