/** Sending a test notification and tracking its delivery. */
import type { Page } from "@playwright/test";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

const testResult = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

async function sendTest(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: `More actions for ${name}` }).click();
  await page.getByRole("menuitem", { name: "Send test" }).click();
}

test("status shows whether texts are being delivered", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.addRecipient("Dana Whitfield", "+14155552671", { role: "owner" });
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("No texts sent yet.")).toBeVisible();
  await sendTest(page, "Dana Whitfield");
  await expect(testResult(page, "Dana Whitfield")).toContainText("Queued");
  notices.advanceTest("Dana Whitfield", "delivered");
  await expect(
    page.getByText(
      /Texts are working\. The last one reached Dana Whitfield in \d+ seconds? \(\d+:\d\d\s[AP]M\)\./,
    ),
  ).toBeVisible();
  await expect(page.getByText("1 person is texted")).toBeVisible();
  notices.advanceTest("Dana Whitfield", "failed");
  await expect(
    page.getByText(/The last text wasn't delivered\. It was for Dana Whitfield \(\d+:\d\d\s[AP]M\)\.$/),
  ).toBeVisible();
  const details = page.locator("details", { hasText: "How to fix" });
  await expect(details.getByText("Register a brand and a campaign")).toBeHidden();
  await details.getByText("How to fix").click();
  await expect(details.getByText("Register a brand and a campaign")).toBeVisible();
  notices.recipients = notices.recipients.map((recipient) => ({
    ...recipient,
    disabled_reason: "opted_out",
  }));
  notices.advanceTest("Dana Whitfield", "failed");
  await expect(page.getByText("None of your confirmed numbers can receive texts")).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test.describe("test notification", () => {
  test("is tracked from queued to delivered for each recipient", { tag: "@quick" }, async ({
    page,
    server,
    db,
  }) => {
    const notices = noticesOf(db);
    notices.seed();
    await page.goto(`${server.url}/notifications`);
    await page.getByRole("button", { name: "Send test", exact: true }).click();
    const dana = testResult(page, "Dana Whitfield");
    const luis = testResult(page, "Luis Ortega");
    await expect(dana.getByRole("listitem")).toHaveText(["Queued", "Not sent yet", "Not delivered yet"]);
    await expect(dana.locator("[aria-current=step]")).toHaveText("Queued");
    notices.advanceTest("Dana Whitfield", "sending");
    await expect(dana.locator("[aria-current=step]")).toHaveText("Sending");
    notices.advanceTest("Dana Whitfield", "sent");
    await expect(dana.locator("[aria-current=step]")).toHaveText("Awaiting delivery");
    notices.advanceTest("Dana Whitfield", "delivered");
    await expect(dana.getByRole("listitem")).toHaveText(["Ready", "Sent", "Delivered"]);
    await expect(dana).toContainText("Delivered at");
    await expect(dana).toContainText("1 text, $0.0083");
    notices.advanceTest("Luis Ortega", "failed");
    await expect(luis).toContainText("Not delivered");
    await expect(luis).toContainText("The US number is not registered for A2P 10DLC.");
    await expect(luis).toContainText("Register a brand and a campaign");
    await expect(luis).toContainText("code 30034");
    await expect(
      page.getByRole("status").filter({ hasText: "Dana Whitfield: Delivered. Luis Ortega: Failed" }),
    ).toBeAttached();
    await expectAccessibleEverywhere(page);
  });

  test("is tracked without WebSocket updates and survives navigation", async ({ page, server, db }) => {
    const notices = noticesOf(db);
    notices.addRecipient("Dana Whitfield", "+14155552671", { role: "owner" });
    await page.goto(`${server.url}/notifications`);
    await sendTest(page, "Dana Whitfield");
    await expect(testResult(page, "Dana Whitfield")).toContainText("Queued");
    notices.advanceTest("Dana Whitfield", "sent", true);
    await expect(testResult(page, "Dana Whitfield").locator("[aria-current=step]")).toHaveText(
      "Awaiting delivery",
    );
    await page.getByRole("link", { name: "Replies" }).click();
    await expect(page.getByRole("heading", { name: "Replies", level: 1 })).toBeVisible();
    notices.advanceTest("Dana Whitfield", "delivered", true);
    await page.goBack();
    await expect(testResult(page, "Dana Whitfield")).toContainText("Delivered at");
    await page.getByRole("button", { name: "Hide test results" }).click();
    await expect(testResult(page, "Send test")).toBeHidden();
  });

  test("asks for confirmation when the carrier sends no receipt", async ({ page, server, db }) => {
    const notices = noticesOf(db);
    notices.addRecipient("Dana Whitfield", "+14155552671", { verified: false });
    await page.clock.install();
    await page.goto(`${server.url}/notifications`);
    await sendTest(page, "Dana Whitfield");
    const dana = testResult(page, "Dana Whitfield");
    await expect(dana).toContainText("Queued");
    notices.advanceTest("Dana Whitfield", "sent");
    await page.clock.runFor(40_000);
    await expect(dana).toContainText("Did it arrive?");
    await expectAccessibleEverywhere(page);
    await dana.getByRole("button", { name: "Yes" }).click();
    await expect(dana).toContainText("This phone can receive texts.");
    await expect(page.getByText("Not confirmed")).toBeHidden();
    expect(notices.recipients[0]?.verified).toBe(true);
  });

  test("scrolls into view on mobile, respecting reduced motion", async ({ page, server, db }) => {
    const notices = noticesOf(db);
    // Results appear above the list, so the test starts from far down it.
    for (let index = 1; index < 9; index += 1) {
      notices.addRecipient(`Van ${index}`, `+1415555010${index}`);
    }
    notices.seed();
    await page.setViewportSize({ width: 360, height: 740 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`${server.url}/notifications`);
    await expect(page.getByText("Texts are working")).toBeVisible();
    const pane = page.locator("#content");
    await page.getByRole("button", { name: "More actions for Dana Whitfield" }).click();
    const button = page.getByRole("menuitem", { name: "Send test" });
    await button.scrollIntoViewIfNeeded();
    await pane.evaluate(async (element) => {
      // Don't count the scroll to the button.
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
      let steps = 0;
      element.addEventListener("scroll", () => (steps += 1));
      element.addEventListener("scrollend", () => element.setAttribute("data-steps", String(steps)));
    });
    await button.click();
    await expect(pane).toHaveAttribute("data-steps", "1");
    await expect(testResult(page, "Dana Whitfield")).toBeInViewport({ ratio: 1 });
  });

  test("shows the logged text when there's no SMS account", async ({ page, server, db }) => {
    const notices = noticesOf(db);
    notices.addRecipient("Dana", "+14155552671");
    notices.isDryRun = true;
    await page.goto(`${server.url}/notifications`);
    await page.getByRole("button", { name: "Send test", exact: true }).click();
    await expect(testResult(page, "Dana")).toContainText("Logged only.");
    await expect(testResult(page, "Dana")).toContainText("Harbor Plumbing: Test notification");
    await expectAccessibleEverywhere(page);
  });

  test("stays queued until the notifier consumes it", async ({ page, server, db }) => {
    const notices = noticesOf(db);
    notices.addRecipient("Dana", "+14155552671");
    notices.isNotifierRunning = false;
    await page.clock.install();
    await page.goto(`${server.url}/notifications`);
    await page.getByRole("button", { name: "Send test", exact: true }).click();
    await expect(page.getByText("Waiting to send…")).toBeVisible();
    await page.clock.fastForward(60_000);
    await expect(page.getByText("Your test is still queued")).toBeVisible();
    const [eventId = ""] = notices.tests;
    notices.consumeTest(eventId);
    await page.clock.fastForward(10_000);
    await expect(testResult(page, "Dana")).toContainText("Queued");
  });

  test("shows the error when rejected", async ({ page, server, db }) => {
    noticesOf(db).addRecipient("Dana", "+14155552671");
    await page.goto(`${server.url}/notifications`);
    await expect(page.getByText("No texts sent yet")).toBeVisible();
    server.rejections.push(problem("unknown_test_recipient"));
    await sendTest(page, "Dana");
    await expect(page.getByRole("region", { name: "Send test" }).getByRole("alert")).toContainText(
      "Recipient must be an existing recipient.",
    );
  });
});
