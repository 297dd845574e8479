/** Integrations, ratings, and transcripts, in settings and in a chat. */
import { connectionsOf } from "../fake/admin/connections.ts";
import { ago } from "../fake/admin/desk.ts";
import { chatOf, expect, expectAccessible, test } from "./fixtures.ts";
import { customerOf, more } from "./live-chat.ts";

test("owner enables ratings and resends a failed transcript email", async ({ page, server, desk }) => {
  const all = connectionsOf(desk);
  all.afterChat.has_mail = true;
  const conversation_id = desk.begins("Ada", "Hello").id;
  const mail = all.plan({ event: "transcript.setting", conversation_id, address: "office@harbor.example" });
  all.settle({ last_error: "The mail server has refused it." });
  await page.goto(`${server.url}/widget/ratings`);
  await page.getByRole("switch", { name: "Ask customers to rate chats" }).click();
  const copies = page.getByLabel("Email closed chats to");
  await copies.fill("office");
  await copies.press("Enter");
  await expect(copies).toHaveAccessibleDescription(/Enter a valid email address/);
  await copies.fill("office@harbor.example");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  expect(all.afterChat).toMatchObject({ ask_rating: true, copies_to: "office@harbor.example" });

  const failed = page.getByRole("list", { name: "Failed transcript emails" });
  await expect(failed).toContainText("The mail server has refused it.");
  await failed.getByRole("button", { name: "Resend" }).click();
  await expect(failed).toBeHidden();
  expect(mail.state).toBe("waiting");
  await page.getByRole("link", { name: "Integrations" }).click();
  const json = page.getByRole("link", { name: "Chats as JSON" });
  await expect(json).toHaveAttribute("href", /\/api\/v1\/export\/chats\?.*format=json/);
});

test("webhook can be added, tested, disabled, and removed", { tag: "@quick" }, async ({
  page,
  server,
  desk,
}) => {
  const all = connectionsOf(desk);
  await page.goto(`${server.url}/integrations`);
  await page.getByRole("button", { name: "Add webhook" }).click();
  const address = page.getByRole("dialog").getByLabel("Endpoint URL");
  await address.fill("http://hooks.slack.com/services/hush");
  await address.press("Enter");
  await expect(address).toHaveAccessibleDescription(/must begin with https/);
  await address.fill("https://hooks.slack.com/services/hush");
  await address.press("Enter");
  const hook = page.getByRole("group", { name: "hooks.slack.com" });
  await expect(hook).not.toContainText("hush");
  await hook.getByRole("button", { name: "Show URL" }).click();
  await expect(hook).toContainText("/services/hush");
  await expect(hook).not.toContainText("whsec_");

  await hook.getByRole("button", { name: "Send test" }).click();
  await expect(hook).toContainText("Sending test");
  all.settle({ last_status: 500, last_error: "It answered 500. Its own log says why." });
  await expect(hook).toContainText("Test failed. It answered 500.");
  await hook.getByText("Log", { exact: true }).click();
  await expectAccessible(page);
  await hook.getByRole("button", { name: "Resend" }).click();
  await expect(hook).toContainText("Test → sending");
  all.settle({ last_status: 200 });
  await expect(hook).toContainText("Test → 200 in 0.3 sec");
  // The open log keeps polling even when nothing is pending.
  await page.waitForRequest(/outgoing\?hook=/);

  await hook.getByRole("button", { name: "More actions for hooks.slack.com" }).click();
  await page.getByRole("menuitem", { name: "Turn off" }).click();
  await expect(hook).toContainText("This webhook was turned off manually.");
  await expect(page.getByRole("menu")).toBeHidden();
  await hook.getByRole("button", { name: "More actions for hooks.slack.com" }).click();
  await page.getByRole("menuitem", { name: "Remove…" }).click();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await expect.poll(() => all.hooks).toEqual([]);
  await expect(hook).toBeHidden();
});

test("API token is shown once, and an identity secret can be created", async ({ page, server, desk }) => {
  desk.present = false;
  await page.goto(`${server.url}/integrations`);
  await page.getByRole("button", { name: "Create token" }).click();
  await page.getByRole("dialog").getByLabel("Name", { exact: true }).fill("Our website");
  await page.keyboard.press("Enter");
  await page.getByLabel("Your password", { exact: true }).fill(desk.password);
  await page.keyboard.press("Enter");
  const made = page.getByRole("dialog", { name: "Your API token" });
  await expect(made).toContainText('curl -H "Authorization: Bearer deskbell_');
  await made.getByRole("button", { name: "Done" }).click();
  const tokens = page.getByRole("region", { name: "API tokens" });
  await expect(tokens).toContainText("Agent · created by Dana Whitfield · never used");
  await expect(page.locator("body")).not.toContainText("deskbell_");

  await page.getByRole("button", { name: "Create secret" }).click();
  await expect(page.getByRole("button", { name: "Copy the secret" })).toBeVisible();
  await expect(page.locator("#known-customers")).toContainText(String(connectionsOf(desk).identity.secret));
});

test("agent emails a transcript, sees a rating, and closes without asking for one", async ({
  page,
  server,
  desk,
}) => {
  desk.me.role = "agent";
  const all = connectionsOf(desk);
  Object.assign(all.afterChat, { has_mail: true, ask_rating: true });
  const known_customer = { id: "c-17", name: "Ada Example" };
  const { id } = desk.begins("Ada", "Hello", { email: "ada@example.com", known_customer, minutesAgo: 5 });
  desk.agentSays(id, "On my way.", desk.me);
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(customerOf(page)).toContainText("Logged in on your websiteAda Example · ID c-17");

  await more(page, "Email transcript…");
  await page.getByRole("dialog", { name: "Email transcript" }).getByRole("button", { name: "Send" }).click();
  const log = page.getByRole("log");
  await expect(log).toContainText("Transcript to ada@example.com, sending");
  all.settle();
  await expect(log).toContainText("Transcript to ada@example.com, sent");
  await expect(log).not.toContainText("emailed the transcript");
  all.plan({ event: "transcript.customer", conversation_id: id, address: "home@example.com" });
  all.settle();
  desk.change(id, {});
  await expect(log).toContainText("Transcript to home@example.com (requested by the customer)");

  desk.change(id, { rating: { rating: "bad", words: "Too late", at: ago(0) } });
  await expect(log).toContainText("Ada rated this chat not helpful: Too late");
  await expect(page.getByRole("link", { name: "Not helpful" })).toBeVisible();

  await more(page, "Close without");
  await expect(chatOf(page).getByRole("button", { name: "Reopen", exact: true })).toBeVisible();
  expect(desk.find(id).was_asked).toBeUndefined();
});
