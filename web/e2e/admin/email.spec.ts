/** Email to recipients and customers: setup, and labeling that distinguishes it from texts. */

import { ago } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";

const EMAIL_SETTINGS = { email: "sam@acme.example", email_when: "at_once" } as const;

test("email address can be added as a fallback for texts, and removed", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  const sam = notices.addRecipient("Sam", "+14155552671");
  const dialog = page.getByRole("dialog");
  const save = dialog.getByRole("button", { name: "Save" });
  const edit = async () => {
    await page.getByRole("button", { name: "More actions for Sam" }).click();
    await page.getByRole("menuitem", { name: "Edit" }).click();
  };
  await page.goto(`${server.url}/notifications`);
  await edit();
  await expect(dialog).toContainText("Email isn't set up yet");
  await dialog.getByRole("textbox", { name: "Email" }).fill("sam");
  await expect(dialog.getByLabel("Only if the text isn't delivered")).toBeChecked();
  await save.click();
  await expect(dialog.getByRole("textbox", { name: "Email" })).toHaveAccessibleDescription(
    /Must be a single email address/,
  );
  await expectAccessible(page);
  await dialog.getByRole("textbox", { name: "Email" }).fill(EMAIL_SETTINGS.email);
  await save.click();
  await expect(page.getByText("Can't email sam@acme.example")).toBeVisible();
  expect(sam.email_when).toBe("if_text_fails");

  notices.canEmail = true;
  notices.isDryRun = true;
  await page.reload();
  await expect(page.getByText("We'll email sam@acme.example until texting is set up.")).toBeVisible();
  await expect(page.getByText("No one gets texts, but 1 person gets an email")).toBeVisible();
  await edit();
  await dialog.getByRole("textbox", { name: "Email" }).clear();
  await save.click();
  await expect.poll(() => sam).toMatchObject({ email: null, email_when: "never" });
});

test("test results and the log tell emails from texts, even after STOP", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.canEmail = true;
  const sam = notices.addRecipient("Sam", "+14155552671", {
    ...EMAIL_SETTINGS,
    disabled_reason: "opted_out",
  });
  notices.addDelivery("new_chat", sam, 5);
  notices.addEmailDelivery("new_chat", sam, { state: "failed", step: "failed" });
  notices.addRecipient("Lena", "+14155550134");
  await page.goto(`${server.url}/notifications/log`);
  await expect(page.getByText("The last one reached Sam")).toBeVisible();
  await page.getByRole("button", { name: "Send test", exact: true }).click();
  const email = page.getByRole("region", { name: "Sam, by email" });
  await expect(email).toContainText("Sent at");
  await expect(email).not.toContainText("Awaiting delivery");
  await page.getByRole("button", { name: "New chat Didn't reach Sam" }).click();
  await expect(page.getByRole("term")).toHaveText("Sam, by email");
  await page.getByText("Details").click();
  const attempts = page.getByRole("list", { name: "Attempts" });
  await expect(attempts).toContainText("550 No such user");
  await expect(attempts).not.toContainText("counts as");
});

test("chat shows which messages were emailed", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  const sam = notices.addRecipient("Sam", "+14155552671", EMAIL_SETTINGS);
  const { id } = db.startChat("Boris", "The tap drips", { minutesAgo: 9, visitor_left_at: ago(8) });
  const { event_id } = notices.addDelivery("new_chat", sam, 8);
  notices.addEmailDelivery("new_chat", sam, {
    event_id,
    state: "suppressed",
    step: "not_sent",
    reason: "text_arrived",
  });
  notices.addEmailDelivery("unassigned_chat", sam);
  for (const delivery of notices.deliveries) {
    db.recordActivity(id, { type: "notice", delivery });
  }
  db.addAgentReply(id, "At four", db.me);
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log).toContainText("Texted Sam");
  await expect(log).toContainText(/Email about the unanswered chat.*Sam, by email: sent/);
  await expect(log).not.toContainText(/not notified|not yet confirmed/);
  for (const [state, expected] of [
    ["follows", "We'll email them"],
    ["sending", "Sending by email…"],
    ["sent", /Sent by email \d/],
  ] as const) {
    db.setReachability(id, { can_text: false, by: "mail", state, at: ago(0) });
    await expect(log).toContainText(expected);
  }
  await expect(page.getByPlaceholder(/^Reply .*by email$/)).toBeVisible();
});
