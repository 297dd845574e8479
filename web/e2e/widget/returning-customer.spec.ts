/** A request to an expired chat starts a new one. */
import { expect, test, Visitor } from "../widget-fixtures.ts";

const CHECKBOX = "Text me about this request";
const REQUEST = "I need a quote for a new furnace";

test.beforeEach(async ({ page, server, visitor }) => {
  Object.assign(server.chat.info, {
    contact_first: false,
    answers_by: ["text"],
    sms_consent_required: true,
    sms_opt_in_only: true,
    text_terms: { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` },
  });
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await visitor.sendFirstMessage("My faucet drips");
  await page.getByLabel(CHECKBOX).check();
  await visitor.submitPhone();
  await expect(visitor.replyChannelHint).toContainText("we'll text you");
  server.chat.addAgentReply("It's $90");
  server.chat.isExpired = true;
});

for (const blockSockets of [false, true]) {
  test(`request starts a new chat and asks for consent again, ${blockSockets ? "over HTTP" : "over a socket"}`, async ({
    page,
    server,
    visitor,
  }) => {
    server.chat.blockSockets = blockSockets;
    await visitor.reload();
    await expect(visitor.log).toContainText("It's $90");

    await visitor.send(REQUEST);

    await expect(visitor.contactForm.locator("#phone")).toHaveValue("(415) 555-2671");
    await expect(page.getByLabel(CHECKBOX)).not.toBeChecked();
    expect(await visitor.bubbles()).toEqual([REQUEST]);
    expect(server.chat.started).toMatchObject({ body: REQUEST, name: "Maria", sms_consent: false });
  });
}

test("another tab follows to the new chat", async ({ context, server, visitor }) => {
  const other = new Visitor(await context.newPage());
  await other.page.goto(`${server.url}/demo`);
  await other.open();
  await expect(other.log).toContainText("It's $90");

  await visitor.send(REQUEST);
  await expect(other.page.locator(".bubble")).toHaveText([REQUEST]);
  await other.send("Gas, if possible");

  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual([REQUEST, "Gas, if possible"]);
});

test("old link leads to the new chat in the same browser", async ({ page, server, visitor }) => {
  const old = { conversation_id: server.chat.conversationId, visitor_token: server.chat.token, locale: null };
  await visitor.send(REQUEST);
  await expect(visitor.contactForm).toBeVisible();
  server.chat.addAgentReply("It's $5,000");

  await page.route("**/api/v1/links/*", (route) => route.fulfill({ status: 201, json: old }));
  await page.goto(`${server.url}/c/${server.linkToken}`);
  await page.getByRole("button").first().click();

  await expect(visitor.log).toContainText("It's $5,000");
});
