/** "Was this chat helpful?" and "Email transcript". */
import { expectAccessible } from "../accessibility.ts";
import { pageWithWidget } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const REVIEW_URL = "https://reviews.example/harbor";

test("customer rates a closed chat, changes the rating, comments, and keeps chatting", {
  tag: "@quick",
}, async ({ page, server, visitor }) => {
  Object.assign(server.postChat, { asks: true, reviewUrl: REVIEW_URL });
  const question = page.getByRole("group", { name: "Was this chat helpful?" });
  const yes = question.getByRole("button", { name: "Yes" });
  const reviews = question.getByRole("link", { name: "Leave a review" });
  const comment = question.getByLabel("Anything to add?");
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  await expect.poll(() => server.chat.connections).toBe(1);
  await page.goto("about:blank");
  server.chat.addAgentReply("It's fixed.");
  server.chat.setStatus({ closed: true });
  await page.goto(`${server.url}/demo`);

  await expect(question).toBeVisible();
  await expect(reviews).toBeHidden();
  await question.getByRole("button", { name: "No" }).click();
  await expect(reviews).toHaveAttribute("href", REVIEW_URL);
  await expect(reviews).toHaveAttribute("target", "_blank");
  await yes.click();
  await expect(yes).toHaveAttribute("aria-pressed", "true");
  await expect.poll(() => server.postChat.ratings).toEqual([{ rating: "bad" }, { rating: "good" }]);

  await page.route("**/rating", (route) => route.abort());
  await comment.fill("Quick and tidy");
  await question.getByRole("button", { name: "Send" }).click();
  await expect(question).toContainText("Couldn't send. Check your connection and try again.");
  await expectAccessible(page);
  await page.keyboard.press("Escape");
  await visitor.open();
  await expect(visitor.composer).toBeFocused();
  await expect(comment).toHaveValue("Quick and tidy");
  await page.unroute("**/rating");
  await question.getByRole("button", { name: "Send" }).press("Enter");
  await expect(question).toContainText("Thanks for your feedback.");
  await expect(yes).toBeFocused();
  expect(server.postChat.ratings.at(-1)).toEqual({ rating: "good", words: "Quick and tidy" });

  await visitor.send("One more thing");
  await expect(question).toBeHidden();
});

test("transcript can be emailed once an agent has replied", async ({ page, server, visitor }) => {
  server.postChat.canEmail = true;
  const transcriptButton = page.getByRole("button", { name: "Email transcript" });
  const address = page.getByLabel("Email address");
  await page.goto(`${server.url}/demo`);
  await page.evaluate("deskbell.identify({ name: 'Ada', email: 'ada@example.com' })");
  await visitor.open();
  await visitor.sendFirstMessage();
  await expect.poll(() => server.chat.connections).toBe(1);
  server.chat.addAutoReply("We open at eight.");
  await expect(visitor.log).toContainText("We open at eight.");
  expect(server.requests.join()).not.toContain("/widget/after-");

  server.chat.addAgentReply("We'll be there at nine.");
  await transcriptButton.click();
  await expect(address).toBeFocused();
  await expect(address).toHaveValue("ada@example.com");
  await address.fill("ada@work");
  await address.press("Enter");
  await expect(address).toHaveAccessibleDescription("Please enter a valid email address.");
  await address.fill("ada@work.example");
  await address.press("Enter");
  await expect(page.getByText("We'll email the transcript to ada@work.example")).toBeVisible();
  await expect(transcriptButton).toBeFocused();

  await transcriptButton.click();
  await address.press("Enter");
  await expect(address).toHaveAccessibleDescription(/Try again later/);
  expect(server.postChat.emailedTo).toEqual(["ada@work.example"]);
});

test("rating prompt scrolls into view on mobile in Arabic and omits a javascript: review link", async ({
  page,
  server,
  site,
  visitor,
}) => {
  Object.assign(server.postChat, { asks: true, reviewUrl: "javascript:void 0" });
  server.appearance.locale = "ar";
  const question = page.getByRole("group", { name: "هل كانت هذه الدردشة مفيدة؟" });
  await page.setViewportSize({ width: 360, height: 640 });
  site.addPage("/", pageWithWidget(server));
  await page.goto(site.url);
  await visitor.startChat();
  await expect.poll(() => server.chat.connections).toBe(1);
  for (let i = 0; i < 12; i += 1) {
    server.chat.addAgentReply("تم الإصلاح");
  }
  await expect(page.locator(".bubble")).toHaveCount(13);
  server.chat.setStatus({ closed: true });

  await expect(question.getByRole("button", { name: "نعم" })).toBeInViewport({ ratio: 1 });
  await question.getByRole("button", { name: "نعم" }).click();
  await expect(question.getByText("شكرًا لك.")).toBeInViewport();
  await expect(question.getByRole("link")).toHaveCount(0);
});

test("transcript form says when the customer's last words would be left out", async ({
  page,
  server,
  visitor,
}) => {
  server.postChat.canEmail = true;
  await page.goto(`${server.url}/demo`);
  await visitor.startChatAndWaitForAgent();
  server.chat.addAgentReply("That's $150.");
  await expect(page.getByText("That's $150.")).toBeVisible();
  await visitor.send("I accept $150");

  const warning = page.getByText("The transcript ends at our last reply");
  await page.getByRole("button", { name: "Email transcript" }).click();
  await expect(warning).toBeVisible();

  server.chat.addAgentReply("See you then.");
  await expect(warning).toBeHidden();
});
