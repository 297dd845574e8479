/** Webhooks and API tokens against real servers. */
import { createHmac } from "node:crypto";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { test as base, expect } from "./harness.ts";
import { collectErrors, logIn, startChat } from "./helpers.ts";

interface WebhookRequest {
  headers: IncomingHttpHeaders;
  body: string;
}

const test = base.extend<{ receiver: { url: string; requests: WebhookRequest[] } }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  receiver: async ({}, use) => {
    const requests: WebhookRequest[] = [];
    const server = createServer(async (request, response) => {
      requests.push({ headers: request.headers, body: await text(request) });
      response.end();
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    await use({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/events`, requests });
    server.close().closeAllConnections();
  },
});

/** Follows the Standard Webhooks spec. */
function sign({ headers, body }: WebhookRequest, secret: string): string {
  const key = Buffer.from(secret.replace("whsec_", ""), "base64");
  const content = `${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`;
  return `v1,${createHmac("sha256", key).update(content).digest("base64")}`;
}

test("webhook receives a signed event, and an API token works until it's revoked", async ({
  page,
  browser,
  receiver,
  freshHarness: harness,
}) => {
  const errors = collectErrors(page);
  await logIn(page, harness);
  await page.getByRole("link", { name: "Integrations" }).click();
  await page.getByRole("button", { name: "Add webhook" }).click();
  await page.getByLabel("Endpoint URL").fill(receiver.url);
  await page.keyboard.press("Enter");
  const webhook = page.getByRole("group", { name: "127.0.0.1" });
  const secret = await webhook.getByText(/^whsec_/).innerText();

  const question = "No hot water";
  const [visitorContext] = await startChat(browser, harness, question);
  await webhook.getByText("Log", { exact: true }).click();
  await expect(webhook).toContainText("→ 200");
  expect(receiver.requests).toHaveLength(1);
  const [event] = receiver.requests as [WebhookRequest];
  expect(event.headers["webhook-signature"]).toBe(sign(event, secret));
  expect(JSON.parse(event.body)).toMatchObject({ type: "chat.started" });
  expect(event.body).toContain(question);

  await page.getByRole("button", { name: "Create token" }).click();
  await page.getByRole("dialog").getByLabel("Name", { exact: true }).fill("Dashboard");
  await page.keyboard.press("Enter");
  const headers = { Authorization: `Bearer ${await page.getByText(/^deskbell_/).innerText()}` };
  const listChats = () => fetch(`${harness.config.admin}/api/v1/conversations`, { headers });
  await page.getByRole("button", { name: "Done" }).click();
  expect(await (await listChats()).json()).toMatchObject({
    conversations: [{ preview: { body: question } }],
  });

  await page.getByRole("button", { name: "Revoke token Dashboard" }).click();
  await page.getByRole("button", { name: "Revoke", exact: true }).click();
  await expect(page.getByRole("region", { name: "API tokens" })).not.toContainText("Dashboard");
  expect((await listChats()).status).toBe(401);
  expect(errors).toEqual([]);
  await visitorContext.close();
});
