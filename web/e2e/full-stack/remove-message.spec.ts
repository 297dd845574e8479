/** Removing a message, as the customer and the team see it. */
import { bubbles, noteButton, replyBox } from "../admin/live-chat-helpers.ts";
import { expect, test } from "./harness.ts";
import { collectErrors, logIn, startChat } from "./helpers.ts";

test("a removed message disappears from the open widget, also after it was offline", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  const errors = collectErrors(page);
  await logIn(page, harness);
  const [visitorContext, visitor] = await startChat(browser, harness, "My card is 4111");
  await page.getByRole("link", { name: "My card is 4111" }).click();
  await replyBox(page).fill("The gate code is 7788");
  await replyBox(page).press("Enter");
  await visitor.read("7788");
  await expect(page.getByRole("log")).toContainText("Seen");

  const dialog = page.getByRole("dialog", { name: "Remove this message?" });
  const askToRemoveLast = async () => {
    await page.getByRole("button", { name: "Message options" }).last().click();
    await page.getByRole("menuitem", { name: "Remove message…" }).click();
  };

  await askToRemoveLast();
  await expect(dialog).toContainText("The customer has already seen this reply.");
  const needsReply = dialog.getByRole("checkbox", { name: "The customer still needs a reply" });
  await expect(needsReply).toBeChecked();
  await needsReply.uncheck();
  const removal = page.waitForRequest((request) => request.method() === "DELETE");
  await dialog.getByRole("button", { name: "Remove permanently" }).click();
  await expect(bubbles(page)).toHaveText(["My card is 4111", "(Message removed)"]);
  await expect(page.getByRole("log")).toContainText("Customer received it");
  expect((await removal).url()).toContain("needs_reply=false");
  await expect(visitor.log).toContainText("(Message removed)");
  await expect(visitor.log).not.toContainText("7788");

  await visitorContext.setOffline(true);
  await askToRemoveLast();
  await dialog.getByRole("button", { name: "Remove permanently" }).click();
  await expect(page.locator("body")).not.toContainText("4111");
  await visitorContext.setOffline(false);
  await expect(visitor.log).not.toContainText("4111");

  expect(errors).toEqual([]);
  await visitorContext.close();
});

test("an internal note can be removed", async ({ page, browser, freshHarness: harness }) => {
  await logIn(page, harness);
  const [visitorContext] = await startChat(browser, harness, "Can I pay by card?");
  await page.getByRole("link", { name: "Can I pay by card?" }).click();
  await noteButton(page).click();
  await page.keyboard.type("Card 4111");
  await page.keyboard.press("Enter");

  await page.getByRole("button", { name: "Note options" }).click();
  await page.getByRole("menuitem", { name: "Remove note…" }).click();
  await page.getByRole("button", { name: "Remove permanently" }).click();

  await expect(page.getByRole("log")).toContainText("(Note removed)");
  await expect(page.getByRole("log")).toContainText("removed an internal note");
  await expect(page.locator("body")).not.toContainText("4111");
  await visitorContext.close();
});

test("a removed message leaves the screen reader's announcements", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  const [visitorContext, visitor] = await startChat(browser, harness, "Can I pay by card?");
  await page.getByRole("link", { name: "Can I pay by card?" }).click();
  await expect(bubbles(page)).toHaveCount(1);
  await visitor.composer.fill("It's 4111");
  await visitor.composer.press("Enter");
  await expect(page.locator("[aria-live=polite]", { hasText: "4111" })).toHaveCount(1);

  await page.getByRole("button", { name: "Message options" }).last().click();
  await page.getByRole("menuitem", { name: "Remove message…" }).click();
  await page.getByRole("button", { name: "Remove permanently" }).click();

  await expect(page.locator("body")).not.toContainText("4111");
  await visitorContext.close();
});
