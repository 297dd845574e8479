/** Asking a customer for a review. */
import { chooseChatAction, replyBox } from "../admin/live-chat-helpers.ts";
import { expect, test } from "./harness.ts";
import { logIn, startChat } from "./helpers.ts";

const REVIEW_URL = "https://reviews.example/harbor";

test("Ask for a review adds to the draft, and a person sends it", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await page.getByRole("link", { name: "Chat widget" }).first().click();
  await page
    .getByRole("navigation", { name: "Sections" })
    .getByRole("link", { name: /^Ratings/ })
    .click();
  await page.getByLabel("Review link").fill(REVIEW_URL);
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();

  const [visitorContext, visitor] = await startChat(browser, harness, "All fixed now");
  await page.getByRole("link", { name: "Live Chat" }).first().click();
  await page.getByRole("link", { name: "All fixed now" }).click();
  await replyBox(page).fill("Glad to hear it!");
  await chooseChatAction(page, "Ask for a review");

  await expect(replyBox(page)).toHaveValue(new RegExp(`^Glad to hear it! .* review: ${REVIEW_URL}$`));
  await expect(replyBox(page)).toBeFocused();
  await expect(visitor.log).not.toContainText("review");

  await page.keyboard.press("Enter");
  await expect(visitor.log.getByRole("link", { name: REVIEW_URL })).toBeVisible();
  await visitorContext.close();
});
