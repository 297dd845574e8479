/** Runs the examples in docs/chat-widget.md exactly as written. */
import { readFileSync } from "node:fs";
import { fakeJwt, plainPage } from "../host-pages.ts";
import { test as base, expect } from "../widget-fixtures.ts";

const GUIDE = readFileSync(new URL("../../../docs/chat-widget.md", import.meta.url), "utf8");

/** Returns the first code block under a heading. */
function example(heading: string): string {
  const section = GUIDE.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`));
  const code = /```\w+\n(.*?)```/s.exec(section ?? "")?.[1];
  if (!code) {
    throw new Error(`docs/chat-widget.md has no example under "${heading}".`);
  }
  return code;
}

const SNIPPET = example("Installation");
const script = (heading: string) => `<script>${example(heading)}</script>`;

const test = base.extend<{ visit(html: string): Promise<void> }>({
  visit: ({ page, server, site }, use) =>
    use(async (html) => {
      site.addPage("/", plainPage(html.replace("https://chat.example", server.url)));
      await page.goto(site.url);
    }),
});

test("every API method has an example", async ({ page, visit }) => {
  await visit(SNIPPET);
  const methods = await page.evaluate<string[]>("Object.keys(deskbell)");
  expect(methods).toContain("open");
  // `enter` is only for the standalone chat page.
  for (const method of methods.filter((name) => name !== "enter")) {
    expect(example(`\`${method}\``)).toContain(method);
  }
});

test("chat link opens the widget and close() closes it", async ({ page, visit, visitor }) => {
  await visit(example("Chat links") + SNIPPET);
  await page.getByRole("link", { name: "Chat with us" }).click();
  await expect(visitor.panel).toBeVisible();
  await page.evaluate(example("`close`"));
  await expect(visitor.panel).toBeHidden();
});

test("push() queues a call before the script loads", async ({ page, visit }) => {
  await visit(script("`push`") + SNIPPET);
  await expect(page.locator("#body")).toHaveValue("Can you come today?");
});

test("open() prefills the message", async ({ page, visit }) => {
  await visit(example("`open`") + SNIPPET);
  await page.getByRole("button", { name: "Ask about this service" }).click();
  await expect(page.locator("#body")).toHaveValue("How much is a furnace tune-up?");
});

for (const heading of ["`open`", "Custom chat button"]) {
  test(`${heading}: clicked before the script loads`, async ({ page, server, visit, visitor }) => {
    await visit(example(heading).replace(/<script src.*/, ""));
    await page.getByRole("button", { name: "Ask" }).click();
    await page.addScriptTag({ url: `${server.url}/widget.js` });
    await expect(visitor.panel).toBeVisible();
  });
}

test("on() reports widget events", async ({ page, server, visit, visitor }) => {
  await visit(script("`on`") + SNIPPET);
  await visitor.startChat();
  await expect.poll(() => server.chat.connections).toBe(1);
  server.chat.addAgentReply("Yes");
  await expect
    .poll(() => page.evaluate("dataLayer"))
    .toEqual([{ event: "chat_opened" }, { event: "chat_started" }, { event: "chat_answered" }]);
});

test("removed listener stops firing", async ({ page, visit, visitor }) => {
  const logged: string[] = [];
  page.on("console", (message) => message.type() === "log" && logged.push(message.text()));
  await visit(SNIPPET);
  await page.evaluate(example("Removing a listener"));
  await page.evaluate('deskbell.on("closed", () => console.log("closed"))');
  for (let i = 0; i < 2; i += 1) {
    await visitor.open();
    await expect.poll(() => logged).toContain("Opened for the first time");
    await page.keyboard.press("Escape");
  }
  await expect.poll(() => logged).toEqual(["Opened for the first time", "closed", "closed"]);
});

test("custom button opens the chat and shows the unread count", async ({ page, server, visit, visitor }) => {
  await visit(example("Custom chat button"));
  server.chat.info.contact_first = false;
  const launcher = page.getByRole("button", { name: "Ask us" });
  await launcher.click();
  await visitor.sendFirstMessage();
  await expect
    .poll(() => visitor.panel.evaluate((panel) => innerHeight - panel.getBoundingClientRect().bottom))
    .toBe(20);
  await page.keyboard.press("Escape");
  await expect(launcher).toBeFocused();
  server.chat.addAgentReply("Yes");
  await expect(launcher).toHaveText("Ask us 1");
  await page.reload();
  await expect(launcher).toHaveText("Ask us 1");
  await expect(page.getByText("Dana replied")).toBeAttached();
  await expect(page.getByText("Dana replied")).toBeHidden();
  await expect(visitor.button).toBeHidden();
  await launcher.click();
  await expect(launcher).toHaveText("Ask us");
});

test("update() changes the label and position", async ({ page, visit, visitor }) => {
  await visit(SNIPPET);
  await page.evaluate(example("`update`"));
  await expect(page.getByText("Questions? Ask us")).toBeVisible();
  expect((await visitor.button.boundingBox())?.x).toBe(20);
});

test("hide() and show() toggle the button", async ({ page, visit, visitor }) => {
  await visit(SNIPPET);
  await page.evaluate(example("`hide`"));
  await expect(visitor.button).toBeHidden();
  await page.evaluate(example("`show`"));
  await expect(visitor.button).toBeVisible();
});

test("identify() prefills the form and reset() clears it", async ({ page, visit, visitor }) => {
  await visit(SNIPPET);
  await page.evaluate(example("`identify`"));
  await visitor.open();
  await expect(page.locator("#name")).toHaveValue("Maria Lopez");
  await visitor.sendFirstMessage();
  await page.evaluate(example("`reset`"));
  await expect(page.locator("#name")).toHaveValue("");
  await expect(page.locator(".bubble")).toHaveCount(0);
});

test("identify() sends the token with the first message", async ({ page, server, visit, visitor }) => {
  const token = fakeJwt({ sub: "7", name: "Maria Lopez", email: "maria@example.com" });
  await visit(`<script>var tokenFromYourServer = "${token}";</script>${SNIPPET}`);
  await page.evaluate(example("Identity verification"));
  await visitor.open();
  await expect(page.locator("#name")).toHaveValue("Maria Lopez");
  await visitor.sendFirstMessage();
  await expect.poll(() => server.chat.started).toMatchObject({ customer_token: token });
});
