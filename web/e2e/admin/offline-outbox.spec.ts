/** Replies written while the admin panel is offline. */

import { button } from "../buttons.ts";
import { chooseFiles, draftAttachments, fileStates, PDF } from "./attachment-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { chatRow, replyBox } from "./live-chat-helpers.ts";
import {
  dumpStorage,
  messageBodies,
  openChat,
  restoreNetwork,
  sendBackdatedReplies,
  sendReplies,
  waitForToastChunk,
} from "./offline-helpers.ts";

const SAM = { id: "0198c0de-0000-7000-8000-000000000001", name: "Sam" };
const CONFLICT_PROMPT = "Sam already replied: We come at 3.";

test("offline replies queue, can be canceled, then send once in order and claim the chat", {
  tag: "@quick",
}, async ({ page, server, db, context }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await openChat(page, server, id);
  await context.setOffline(true);
  await sendReplies(page, "one");
  await expect(chatRow(page, "Ada")).toContainText("1 reply pending");
  await sendReplies(page, "two", "three");
  await expect(chatRow(page, "Ada")).toContainText("3 replies pending");
  await expect(page.getByText("Waiting for connection")).toHaveCount(3);
  await button(page, "Cancel send").click();
  await expect(replyBox(page)).toHaveValue("three");
  await context.setOffline(false);
  await expect(page.getByRole("log")).toContainText("Not seen");
  await expect(chatRow(page, "Ada")).not.toContainText(/repl(y|ies) pending/);
  await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "one", "two"]);
  expect(db.find(id).assignee?.id).toBe(db.me.id);
});

test("customer message holds queued replies; editing keeps their order", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Tuesday?");
  await openChat(page, server, id);
  server.crash();
  await sendBackdatedReplies(page, "Tuesday is fine", "It costs 90");
  db.addVisitorMessage(id, "Make that Friday");
  await restoreNetwork(page, server);
  await expect(page.getByText("Ada sent a new message: Make that Friday")).toBeVisible();
  await button(page, "Edit reply").click();
  await expect(replyBox(page)).toHaveValue("Tuesday is fine\n\nIt costs 90");
  await sendReplies(page, "Friday, for 90");
  await expect.poll(() => messageBodies(db, id)).toEqual(["Tuesday?", "Make that Friday", "Friday, for 90"]);
});

test("queued replies survive closing the app, and legacy entries send without a prompt", async ({
  page,
  server,
  db,
  context,
}) => {
  const ada = db.startChat("Ada", "Hello?").id;
  const bob = db.startChat("Bob", "Hi").id;
  await openChat(page, server, ada);
  server.crash();
  await sendBackdatedReplies(page, "one", "two", "three");
  const old = JSON.stringify({ clientId: SAM.id, conversationId: bob, body: "old", writtenAt: 1 });
  await page.evaluate(
    ([key = "", value = ""]) => localStorage.setItem(key, value),
    [`deskbell:answer:${db.me.id}:${SAM.id}`, old],
  );
  await page.close();
  db.addAgentReply(bob, "We come at 3.", SAM);
  server.down = false;
  await (await context.newPage()).goto(`${server.url}/team`);
  await expect.poll(() => messageBodies(db, ada)).toEqual(["Hello?", "one", "two", "three"]);
  await expect.poll(() => messageBodies(db, bob)).toEqual(["Hi", "We come at 3.", "old"]);
});

test("lost response causes no duplicate message or conflict prompt", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await openChat(page, server, id);
  server.crash();
  await sendBackdatedReplies(page, "one");
  await expect(page.getByText("Waiting for connection")).toBeVisible();
  await page.goto("about:blank");
  const statuses: number[] = [];
  await page.route("**/messages", async (route) => {
    const response = await route.fetch();
    if (statuses.push(response.status()) > 1) {
      return route.fulfill({ response });
    }
    db.addAgentReply(id, "We come at 3.", SAM);
    await route.abort();
  });
  server.down = false;
  await page.goto(`${server.url}/team`);
  await expect.poll(() => dumpStorage(page)).not.toContain('"one');
  expect(statuses).toEqual([201, 201]);
  expect(messageBodies(db, id)).toEqual(["Hello?", "one", "We come at 3."]);
});

test("reply queued in two tabs is sent once", async ({ page, server, db, context }) => {
  const { id } = db.startChat("Ada", "Hello?");
  const other = await context.newPage();
  for (const tab of [other, page]) {
    await openChat(tab, server, id);
  }
  server.crash();
  await sendReplies(page, "one");
  // Must appear before the other tab makes its own attempt.
  await expect(other.getByText("Waiting for connection")).toBeVisible({ timeout: 9_000 });
  await Promise.all([page, other].map((tab) => restoreNetwork(tab, server)));
  for (const tab of [page, other]) {
    await expect(tab.getByRole("log")).toContainText("Not seen");
  }
  expect(messageBodies(db, id)).toEqual(["Hello?", "one"]);
});

test("teammate's reply holds only that chat's queue, even after a reload", async ({ page, server, db }) => {
  const ada = db.startChat("Ada", "Hello?").id;
  const bob = db.startChat("Bob", "Hi").id;
  const toasts = waitForToastChunk(page);
  await openChat(page, server, ada);
  await chatRow(page, "Bob").click();
  await expect(page.getByRole("log")).toContainText("Hi");
  await toasts;
  server.crash();
  await sendBackdatedReplies(page, "Soon");
  await chatRow(page, "Ada").click();
  await expect(page.getByRole("log")).toContainText("Hello?");
  await sendBackdatedReplies(page, "We come at 5.", "Is that fine?");
  await chatRow(page, "Bob").click();
  await expect(page.getByRole("log")).toContainText("Soon");
  db.addAgentReply(ada, "We come at 3.", SAM);
  await restoreNetwork(page, server);
  await expect.poll(() => messageBodies(db, bob)).toEqual(["Hi", "Soon"]);
  await expect(page.getByText("Sam already replied to Ada.").first()).toBeVisible();
  await button(page, "Review").click();
  await expect(page.getByText(CONFLICT_PROMPT)).toBeVisible();
  await page.reload();
  await expect(page.getByText(CONFLICT_PROMPT)).toBeVisible();
  await expect(page.getByText("On hold until you review the reply above")).toBeVisible();
  await expectAccessible(page);
  expect(messageBodies(db, ada)).toEqual(["Hello?", "We come at 3."]);
  await button(page, "Send mine too").click();
  await expect.poll(() => messageBodies(db, ada).slice(2)).toEqual(["We come at 5.", "Is that fine?"]);
});

test("Edit reply restores text and files, and Discard reply deletes them", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await openChat(page, server, id);
  await chooseFiles(page, { ...PDF, name: "Old.pdf" });
  await expect(draftAttachments(page)).toHaveCount(1);
  server.crash();
  await sendBackdatedReplies(page, "Never mind");
  await chooseFiles(page, PDF);
  await expect(draftAttachments(page)).toHaveCount(1);
  await sendBackdatedReplies(page, "We come at 5.");
  await replyBox(page).fill("And also");
  db.addLinkReply(id, "We come at 3.", "Sam");
  await restoreNetwork(page, server);
  await button(page, "Discard reply").click();
  await button(page, "Edit reply").click();
  await expect(replyBox(page)).toHaveValue("We come at 5.\n\nAnd also");
  await expect(replyBox(page)).toBeFocused();
  await expect(page.getByRole("log")).toContainText("We come at 3.");
  await expect(draftAttachments(page)).toHaveCount(1);
  await expect.poll(() => dumpStorage(page)).not.toMatch(/Old\.pdf|Never mind/);
  await sendReplies(page, "Here is the quote.");
  await expect.poll(() => fileStates(db, id)).toEqual(["document here"]);
  expect(messageBodies(db, id)).toEqual(["Hello?", "We come at 3.", "Here is the quote."]);
});

for (const [actor, prompt] of [
  ["luis@harbor.example", "Luis Ortega closed this chat in the meantime."],
  ["system", "This chat was closed in the meantime."],
] as const) {
  test(`prompts before sending: ${prompt}`, async ({ page, server, db }) => {
    const { id } = db.startChat("Ada", "Hello?");
    await openChat(page, server, id);
    await chooseFiles(page, PDF);
    await expect(draftAttachments(page)).toHaveCount(1);
    server.crash();
    await sendBackdatedReplies(page, "one", "two");
    db.recordActivity(id, { type: "change", actor, action: "conversation.close", detail: {} });
    db.update(id, { status: "closed" });
    await restoreNetwork(page, server);
    await expect(page.getByText(prompt)).toBeVisible();
    await button(page, "Send mine too").click();
    await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "one", "two"]);
    await expect.poll(() => fileStates(db, id)).toEqual(["document here"]);
  });
}

test("logout is blocked offline, and the login page mentions the unsent reply", async ({
  page,
  server,
  db,
  context,
}) => {
  const toasts = waitForToastChunk(page);
  await openChat(page, server, db.startChat("Ada", "Hello?").id);
  await page.route("**/messages", (route) => route.abort());
  await sendReplies(page, "one");
  await page.getByRole("button", { name: /Available: more/ }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await toasts;
  await context.setOffline(true);
  await page.getByRole("menuitem", { name: "Log out" }).click();
  await expect(page.getByText("You can't log out while offline.").first()).toBeVisible();
  await context.setOffline(false);
  await page.route("**/api/v1/me", (route) => route.fulfill({ status: 401, json: { code: "unauthorized" } }));
  await page.goto(`${server.url}/login`);
  await expect(page.getByText("This device has an unsent reply.")).toBeVisible();
});

test("reply to an already closed chat sends without a prompt", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  db.update(id, { status: "closed" });
  await openChat(page, server, id);
  server.crash();
  await sendBackdatedReplies(page, "One more thing");
  await restoreNetwork(page, server);
  await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "One more thing"]);
});

test("rejected reply shows an error and doesn't block later replies", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await openChat(page, server, id);
  server.crash();
  await sendBackdatedReplies(page, "long", "short");
  await page.route("**/messages", (route) =>
    route.continue({
      postData: route
        .request()
        .postData()
        ?.replace('"long"', `"${"o".repeat(4001)}"`),
    }),
  );
  await restoreNetwork(page, server);
  await expect(page.getByText("Not sent: A message can't be longer than 4,000 characters.")).toBeVisible();
  await expect(chatRow(page, "Ada")).toContainText("Not sent");
  await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "short"]);
});
