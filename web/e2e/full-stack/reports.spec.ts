/** Reports against real servers. */

import { bubbles } from "../admin/live-chat-helpers.ts";
import { expect, test } from "./harness.ts";
import { collectErrors, logIn, sendReply, startChat } from "./helpers.ts";

test("report counts real chats and links to them", async ({ page, browser, freshHarness: harness }) => {
  const errors = collectErrors(page);
  const answered = "No hot water";
  const reply = "I can come at five";
  const waiting = "The drain is slow";
  const [answeredContext, visitor] = await startChat(browser, harness, answered);
  const [waitingContext] = await startChat(browser, harness, waiting);
  await logIn(page, harness);
  await page.getByRole("link", { name: answered }).click();
  await sendReply(page, reply);
  await expect(visitor.log).toContainText(reply);

  await page.getByRole("link", { name: "Reports" }).click();
  const main = page.getByRole("main");
  const chats = main.getByRole("list", { name: "Chats" }).getByRole("link");
  await expect(main).toContainText("2 chats. 1 was answered within 5 minutes.");
  for (const [metric, previews] of [
    [/^2 chats/, [reply, waiting]],
    [/^Demo 2/, [reply, waiting]],
    [/^Replied 1/, [reply]],
    [/^1 still waiting/, [waiting]],
    [/^Website, median/, [reply]],
  ] as const) {
    await main.getByRole("link", { name: metric }).click();
    await expect(chats).toHaveText(previews.map((preview) => new RegExp(preview)));
    await main.getByRole("link", { name: "Back to Reports" }).click();
  }

  await main.getByRole("link", { name: "1 was answered" }).click();
  await chats.click();
  await expect(bubbles(page)).toHaveText([answered, reply]);
  expect(errors).toEqual([]);
  for (const context of [answeredContext, waitingContext]) {
    await context.close();
  }
});
