import { ago } from "../fake/admin/db.ts";
import { chatPane, closeAnyway, expect, test } from "./fixtures.ts";
import { assigneeSection, assignTo, chooseChatAction, replyBox } from "./live-chat-helpers.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";
import { seedChats } from "./sample-data.ts";

test("losing a claim race shows who claimed the chat", { tag: "@quick" }, async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const claimButton = page.getByRole("button", { name: "Claim chat" });
  await expect(claimButton).toBeVisible();
  // A teammate claims the chat just before the request arrives.
  await page.route("**/claim", (route) => {
    db.conversations.set(maria, { ...db.find(maria), assignee: db.teammate });
    return route.continue();
  });
  await claimButton.click();
  await expect(
    page.getByText("Luis Ortega has already claimed this chat", { exact: false }).first(),
  ).toBeVisible();
  await expect(chatPane(page).locator("header")).toContainText("Assigned to Luis Ortega");
  await expect(claimButton).toBeHidden();
});

test("chat claimed by text shows its assignee and can be reassigned", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const claimButton = page.getByRole("button", { name: "Claim chat" });
  await expect(claimButton).toBeVisible();
  db.update(maria, { taker: "Olga", status: "open", urgent_since: null });
  await expect(chatPane(page).locator("header")).toContainText("Assigned to Olga");
  await expect(claimButton).toBeHidden();
  db.addLinkReply(maria, "On my way", "Olga");
  await expect(chatPane(page)).toContainText("OlgaOn my way");
  await assignTo(page, "You");
  await expect(assigneeSection(page)).toContainText("You");
});

test("chat can be claimed, assigned, closed, restored with Undo, and reopened", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await page.getByRole("button", { name: "Claim chat" }).click();
  await expect(assigneeSection(page)).toContainText("You");
  await assignTo(page, "Luis Ortega");
  await expect(chatPane(page).locator("header")).toContainText("Assigned to Luis Ortega");

  const name = chatPane(page).locator("h1");
  await closeAnyway(page);
  await expect(name, "opens the next waiting chat").toHaveText(/^Visitor \d{4}$/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(name).toHaveText("Maria Keller");
  await expect.poll(() => db.find(maria).status).toBe("waiting");
  await closeAnyway(page);
  await expect(name).toHaveText(/^Visitor \d{4}$/);
  await page.goto(`${server.url}/inbox/${maria}`);
  await page.getByRole("button", { name: "Reopen" }).click();
  await expect(page.getByRole("button", { name: "Close", exact: true })).toBeVisible();
});

test("“No reply needed” clears the waiting state", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(chatPane(page).locator("header")).toContainText("Waiting");
  await chooseChatAction(page, "No reply needed");
  await expect(chatPane(page).locator("header")).toContainText("Replied");
  await chatPane(page).getByRole("button", { name: "More" }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await expect(page.getByRole("menuitem", { name: "No reply needed" })).toHaveCount(0);
});

test("replying reopens a closed chat", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  db.update(maria, { status: "closed", waiting_since: null, closed_at: ago(1) });
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(page.getByText("Replying reopens it.")).toBeVisible();
  await replyBox(page).fill("Is the tap still dry?");
  await page.getByRole("button", { name: "Send" }).click();
  await expect(page.getByRole("button", { name: "Close", exact: true })).toBeVisible();
  await expect(page.getByText("Replying reopens it.")).toBeHidden();
});

test("chat shows presence and offers to text a customer who left", async ({ page, server, db }) => {
  const { maria, jonas } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const away = page.getByText("has left the website");
  const header = chatPane(page).locator("header");
  await expect(header).toContainText("Maria Keller");
  db.update(maria, { visitor_online: true });
  await expect(header).toContainText("On the website");
  await expect(away).toBeHidden();
  db.update(maria, { visitor_online: false, visitor_left_at: ago(4) });
  await expect(header).toContainText("Left the website 4 min ago");
  await replyBox(page).fill("On my way & soon there");
  const text = page.getByRole("link", { name: "Text them yourself" });
  await expect(text).toHaveAttribute("href", "sms:+14155552671?body=On%20my%20way%20%26%20soon%20there");
  await expectAccessibleEverywhere(page);

  db.update(jonas, { visitor_left_at: ago(4), email_uri: null });
  await page.getByRole("link", { name: /^Jonas/ }).click();
  await expect(page.getByText("and will see your reply if they return")).toBeVisible();
});

test("deleting a chat is admin-only and updates every tab", async ({ page, context, server, db }) => {
  const { maria } = seedChats(db);
  const other = await context.newPage();
  for (const tab of [page, other]) {
    await tab.goto(`${server.url}/inbox/${maria}`);
  }
  await page.getByRole("button", { name: "Delete chat…" }).click();
  const dialog = page.getByRole("dialog", { name: "Delete the chat with Maria Keller?" });
  await expectAccessibleEverywhere(page);
  await dialog.getByRole("button", { name: "Delete permanently" }).click();
  await expect(page).toHaveURL(/\/inbox$/);
  for (const tab of [page, other]) {
    await expect(tab.getByRole("link", { name: /^Maria Keller/ })).toHaveCount(0);
  }
  await expect(other.getByText("Chat not found")).toBeVisible();

  db.me = { ...db.me, role: "agent" };
  await page.reload();
  await page.getByRole("link", { name: /^Tom Baker/ }).click();
  await expect(page.getByRole("button", { name: "Revoke chat links" })).toBeVisible();
  await expect(page.getByRole("button", { name: /Delete/ })).toHaveCount(0);
});

test("deleting a chat can include the customer's other chats", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  db.startChat("M. Keller", "Thank you for the new tap!", { email: "maria.keller@example.org" });
  await page.goto(`${server.url}/inbox/${maria}`);
  await page.getByRole("button", { name: "Delete chat…" }).click();
  const dialog = page.getByRole("dialog", { name: "Delete the chat with Maria Keller?" });
  await expect(dialog).toContainText("M. Keller");
  await expectAccessibleEverywhere(page);
  await dialog.getByRole("checkbox", { name: "Delete their other chat too" }).check();
  await dialog.getByRole("button", { name: "Delete permanently" }).click();
  await expect(page.getByRole("link", { name: /Keller/ })).toHaveCount(0);
  await expect(page.getByRole("link", { name: /^Tom Baker/ })).toBeVisible();
});

test("chat links can be revoked", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await page.getByRole("button", { name: "Revoke chat links" }).click();
  await expect(page.getByText("Chat links revoked")).toBeVisible();
  await expect(page.getByRole("log")).toContainText("revoked the chat links");
});

test("closing a chat can be undone from another chat", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(page.getByRole("button", { name: "Claim chat" })).toBeVisible();
  await page.route("**/close?*", async (route) => {
    await expect(chatPane(page).locator("h1")).toHaveText(/^Visitor \d{4}$/);
    await route.continue();
  });
  await closeAnyway(page);
  await page.getByRole("link", { name: "do you work weekends" }).click();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(() => db.find(maria).status).toBe("waiting");
});
