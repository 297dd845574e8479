/** Integrations, ratings, and transcripts, in settings and in a chat. */

import { ago } from "../fake/admin/db.ts";
import { integrationsOf } from "../fake/admin/integrations.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { chooseChatAction, customerPane } from "./live-chat-helpers.ts";

test("owner enables ratings and resends a failed transcript email", async ({ page, server, db }) => {
  const integrations = integrationsOf(db);
  integrations.postChat.has_mail = true;
  const conversation_id = db.startChat("Ada", "Hello").id;
  const email = integrations.enqueue({
    event: "transcript.setting",
    conversation_id,
    address: "office@harbor.example",
  });
  integrations.settle({ last_error: "The mail server has refused it." });
  await page.goto(`${server.url}/widget/ratings`);
  await page.getByRole("switch", { name: "Ask customers to rate chats" }).click();
  const copies = page.getByLabel("Email closed chats to");
  await copies.fill("office");
  await copies.press("Enter");
  await expect(copies).toHaveAccessibleDescription(/Enter a valid email address/);
  await copies.fill("office@harbor.example");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  expect(integrations.postChat).toMatchObject({ ask_rating: true, copies_to: "office@harbor.example" });

  const failed = page.getByRole("list", { name: "Failed transcript emails" });
  await expect(failed).toContainText("The mail server has refused it.");
  await failed.getByRole("button", { name: "Resend" }).click();
  await expect(failed).toBeHidden();
  expect(email.state).toBe("waiting");
  await page.getByRole("link", { name: "Integrations" }).click();
  const json = page.getByRole("link", { name: "Chats as JSON" });
  await expect(json).toHaveAttribute("href", /\/api\/v1\/export\/chats\?.*format=json/);
});

test("webhook can be added, tested, disabled, and removed", async ({ page, server, db }) => {
  const integrations = integrationsOf(db);
  await page.goto(`${server.url}/integrations`);
  await page.getByRole("button", { name: "Add webhook" }).click();
  const urlField = page.getByRole("dialog").getByLabel("Endpoint URL");
  server.rejections.push(problem("address_not_allowed"));
  await urlField.fill("http://hooks.slack.com/services/hush");
  await urlField.press("Enter");
  await expect(urlField).toHaveAccessibleDescription(/starting with https/);
  integrations.summaryOnly = true;
  await urlField.fill("https://hooks.slack.com/services/hush");
  await urlField.press("Enter");
  const webhook = page.getByRole("group", { name: "hooks.slack.com" });
  await expect(webhook).not.toContainText("hush");
  await webhook.getByRole("button", { name: "Show URL" }).click();
  await expect(webhook).toContainText("/services/hush");
  await expect(webhook).not.toContainText("whsec_");

  await webhook.getByRole("button", { name: "Send test" }).click();
  await expect(webhook).toContainText("Sending test");
  integrations.settle({ last_status: 500, last_error: "It returned 500. Check its log." });
  await expect(webhook).toContainText("Test failed. It returned 500.");
  await webhook.getByText("Log", { exact: true }).click();
  await expectAccessible(page);
  await webhook.getByRole("button", { name: "Resend" }).click();
  await expect(webhook).toContainText("Test → sending");
  integrations.settle({ last_status: 200 });
  await expect(webhook).toContainText("Test → 200 in 0.3 sec");
  // The open log keeps polling even when nothing is pending.
  await page.waitForRequest(/webhook-deliveries\?hook=/);

  await webhook.getByRole("button", { name: "More actions for hooks.slack.com" }).click();
  await page.getByRole("menuitem", { name: "Turn off" }).click();
  await expect(webhook).toContainText("This webhook was turned off manually.");
  await expect(page.getByRole("menu")).toBeHidden();
  await webhook.getByRole("button", { name: "More actions for hooks.slack.com" }).click();
  await page.getByRole("menuitem", { name: "Remove…" }).click();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await expect.poll(() => integrations.webhooks).toEqual([]);
  await expect(webhook).toBeHidden();
});

test("API token is shown once, and an identity secret can be created", async ({ page, server, db }) => {
  db.recentlyAuthenticated = false;
  await page.goto(`${server.url}/integrations`);
  await page.getByRole("button", { name: "Create token" }).click();
  await page.getByRole("dialog").getByLabel("Name", { exact: true }).fill("Our website");
  await page.keyboard.press("Enter");
  await page.getByLabel("Your password", { exact: true }).fill(db.password);
  await page.keyboard.press("Enter");
  const tokenDialog = page.getByRole("dialog", { name: "Your API token" });
  await expect(tokenDialog).toContainText('curl -H "Authorization: Bearer deskbell_');
  await tokenDialog.getByRole("button", { name: "Done" }).click();
  const tokens = page.getByRole("region", { name: "API tokens" });
  await expect(tokens).toContainText("Agent · created by Dana Whitfield · never used");
  await expect(page.locator("body")).not.toContainText("deskbell_");

  await page.getByRole("button", { name: "Create secret" }).click();
  await expect(page.getByRole("button", { name: "Copy the secret" })).toBeVisible();
  await expect(page.locator("#known-customers")).toContainText(String(integrationsOf(db).identity.secret));
});

test("agent emails a transcript, sees a rating, and closes without asking for one", async ({
  page,
  server,
  db,
}) => {
  db.me.role = "agent";
  const integrations = integrationsOf(db);
  Object.assign(integrations.postChat, { has_mail: true, ask_rating: true });
  const known_customer = { id: "c-17", name: "Ada Example" };
  const { id } = db.startChat("Ada", "Hello", { email: "ada@example.com", known_customer, minutesAgo: 5 });
  db.addAgentReply(id, "On my way.", db.me);
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(customerPane(page)).toContainText("Logged in on your websiteAda Example · ID c-17");

  await chooseChatAction(page, "Email transcript…");
  await page.getByRole("dialog", { name: "Email transcript" }).getByRole("button", { name: "Send" }).click();
  const log = page.getByRole("log");
  await expect(log).toContainText("Transcript to ada@example.com, sending");
  integrations.settle();
  await expect(log).toContainText("Transcript to ada@example.com, sent");
  await expect(log).not.toContainText("emailed the transcript");
  integrations.enqueue({ event: "transcript.customer", conversation_id: id, address: "home@example.com" });
  integrations.settle();
  db.update(id, {});
  await expect(log).toContainText("Transcript to home@example.com (requested by the customer)");

  db.update(id, { rating: { rating: "bad", words: "Too late", at: ago(0) } });
  await expect(log).toContainText("Ada rated this chat not helpful: Too late");
  await expect(page.getByRole("link", { name: "Not helpful" })).toBeVisible();

  db.update(id, { visitor_online: false, seen_by_visitor: 0 });
  await chatPane(page).getByRole("button", { name: "More", exact: true }).click();
  const skipRating = page.getByRole("menuitem", { name: "Close without" });
  await expect(page.getByRole("menu")).toBeVisible();
  await expect(skipRating, "a customer who only texts isn't asked").toBeHidden();

  db.update(id, { seen_by_visitor: 2 });
  await skipRating.click();
  await expect(chatPane(page).getByRole("button", { name: "Reopen", exact: true })).toBeVisible();
  expect(db.find(id).was_asked).toBeUndefined();
});
