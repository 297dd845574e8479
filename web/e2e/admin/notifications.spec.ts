/** Mobile Notifications settings: notification types, timing, and cost. */
import { noticesOf } from "../fake/admin/notice-state.ts";
import { healthItem, orgOf } from "../fake/admin/organization-state.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

test("page warns when texts are only logged", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("Texts are working")).toBeVisible();
  await expect(page.getByText("only written to the log")).toBeHidden();
  orgOf(db).healthItems[2] = healthItem({
    part: "sms",
    status: "warning",
    title: "Nobody's phone rings: texts are only written to the log.",
    remedy: "Give sms-notifier a Twilio account.",
  });
  await page.reload();
  await expect(page.getByText("only written to the log")).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText("Give sms-notifier a Twilio account.");
  await page.getByRole("link", { name: "How to fix" }).click();
  await expect(page.getByRole("region", { name: "Issues" })).toContainText(
    "Give sms-notifier a Twilio account.",
  );
});

test("out-of-range numbers show client and server errors inline", async ({ page, server, db }) => {
  const org = orgOf(db);
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/rules`);
  await expect(page.getByText("of 160 characters")).toBeVisible();
  const minutes = page.getByLabel("Remind after (minutes)");
  await minutes.fill("0");
  await expect(minutes).toHaveAccessibleDescription("Enter a whole number from 1 to 1,440 (1 day).");
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toContainText(
    "Unanswered chat: Enter a whole number",
  );
  await minutes.press("Enter");
  expect(org.settings.unassigned_after_s).toBe(300);
  await minutes.fill("2");
  await minutes.press("Enter");
  await expect.poll(() => org.settings.unassigned_after_s).toBe(120);
  await expect(page.getByRole("button", { name: "Save" })).toBeHidden();

  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Usage" }).click();
  const cap = page.getByLabel("Team texts per day");
  await cap.fill("-1");
  await expect(cap).toHaveAccessibleDescription(/whole number from 0 to 100,000/);
  await cap.fill("50");
  await page.getByText("Costs", { exact: true }).click();
  await page.getByLabel("Price per text").fill("cheap");
  await expect(page.getByLabel("Price per text")).toHaveAccessibleDescription(/like 0.0083/);
  await page.getByLabel("Price per text").fill("0.02");
  await expect(page.getByText("Up to $1.00 per day.")).toBeVisible();
  server.rejections.push(problem("invalid_daily_limit"));
  await page.getByRole("button", { name: "Save" }).click();
  await expect(cap).toHaveAccessibleDescription(/Must be at most 100000/);
  await expect(cap).toBeFocused();
  await expect(cap).toHaveAttribute("aria-invalid", "true");
  await cap.fill("40");
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => org.settings.daily_cap_segments).toBe(40);
  expect(org.settings.price_per_segment).toBe("0.02");
  await expect(page.getByText("12 of 40 texts")).toBeVisible();
});

test("urgent keywords are added, edited, pasted, and removed by language", async ({ page, server, db }) => {
  const org = orgOf(db);
  await page.goto(`${server.url}/notifications/rules`);
  await page.getByText("burst pipe, flooding").click();
  const english = page.getByLabel("Urgent keywords in English").and(page.getByRole("textbox"));
  await english.fill("no heating");
  await english.press("Enter");
  await english.fill("Burst  Pipe");
  await english.press(",");
  await english.press("Backspace");
  await expect(english).toHaveValue("no heating");
  await english.fill("!!!");
  await english.press("Enter");
  await expect(page.getByText("Include at least one letter or number.")).toBeVisible();
  await english.fill("");
  await english.evaluate((input) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", "gas leak, sparks\nsmoke");
    input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await page.getByRole("button", { name: "Remove flooding" }).click();
  await page.getByRole("button", { name: "Add a language" }).click();
  await page.getByLabel("Language to add").selectOption("es");
  const spanish = page.getByLabel("Urgent keywords in Spanish").and(page.getByRole("textbox"));
  await spanish.fill("fuga de gas");
  await spanish.press("Enter");
  await page.getByRole("button", { name: "Save" }).click();
  await expect
    .poll(() => org.settings.urgent_words)
    .toEqual({ en: ["gas leak", "sparks", "smoke", "burst pipe"], es: ["fuga de gas"] });

  await page.getByRole("button", { name: "Restore default keywords" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect
    .poll(() => org.settings.urgent_words)
    .toEqual({ en: ["burst pipe", "flooding"], es: ["fuga de gas"] });
  await expect(page.getByRole("button", { name: "Restore default keywords" })).toHaveCount(0);
});

test("quiet hours save only when valid", async ({ page, server, db }) => {
  const org = orgOf(db);
  await page.goto(`${server.url}/notifications/rules`);
  const card = page.getByRole("region", { name: "Quiet hours" });
  await card.getByRole("switch").click();
  await card.getByLabel("From").fill("21:30");
  for (const day of ["Saturday", "Sunday"]) {
    await card.getByLabel(day).uncheck();
  }
  await card.getByLabel("Time zone").selectOption("Europe/Berlin");
  await card.getByLabel("Until").fill("21:30");
  await expect(card.getByText("Start and end times must be different.")).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(card.getByLabel("From")).toBeFocused();
  expect(org.settings.quiet_hours).toBeUndefined();
  await card.getByLabel("Until").fill("06:15");
  await page.getByRole("button", { name: "Save" }).click();
  const slot = [{ from: "21:30", to: "06:15" }];
  await expect
    .poll(() => org.settings.quiet_hours)
    .toEqual({
      time_zone: "Europe/Berlin",
      weekly: { monday: slot, tuesday: slot, wednesday: slot, thursday: slot, friday: slot },
    });
  await card.getByRole("switch").click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => org.settings.quiet_hours).toBeNull();
});

test("per-day quiet hours are summarized and replaced only on request", async ({ page, server, db }) => {
  orgOf(db).settings.quiet_hours = {
    time_zone: "America/New_York",
    weekly: { monday: [{ from: "20:00", to: "07:00" }], sunday: [{ from: "00:00", to: "24:00" }] },
  };
  await page.goto(`${server.url}/notifications/rules`);
  const card = page.getByRole("region", { name: "Quiet hours" });
  await expect(card).toContainText("Mon 8:00 PM to 7:00 AM, Sun all day, America/New York");
  await card.getByRole("button", { name: "Use the same hours every day" }).click();
  await expect(card.getByLabel("From")).toHaveValue("22:00");
  await page.getByRole("button", { name: "Discard" }).click();
  await expect(card).toContainText("Mon 8:00 PM to 7:00 AM");
});

test("preview shows the text and its cost", async ({ page, server, db }) => {
  noticesOf(db).seed().luis.types = null;
  await page.goto(`${server.url}/notifications/rules`);
  const card = page.getByRole("region", { name: "Text preview" });
  await expect(card).toContainText("Harbor Plumbing: New chat from Maria:");
  await expect(card).toContainText("Counts as 1 text");
  await expect(card).toContainText("$0.0083 per recipient, $0.0166 for 2");
  await page.getByRole("link", { name: "Business", exact: true }).click();
  const name = page.getByLabel("Business name");
  await name.fill(" ");
  await expect(name).toHaveAccessibleDescription(/Enter your business name/);
  await page.getByRole("button", { name: "Discard" }).click();
  await expect(name).toHaveValue("Harbor Plumbing");
  await name.fill("Åsa’s Rör 🔧");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("button", { name: "Save" })).toBeHidden();
  await page.goBack();
  await expect(card).toContainText("Emoji and special characters");
  await card.getByRole("switch", { name: "Include non-Latin text" }).click();
  await card.getByText("Edit sample message").click();
  await card.getByLabel("Customer message").fill("x".repeat(300));
  await expect(card).toContainText("6 texts");
  await page.getByRole("group", { name: "Unsaved changes" }).getByRole("button", { name: "Discard" }).click();
  await card.getByRole("switch", { name: "Include non-Latin text" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => orgOf(db).settings.other_scripts).toBe("named");
});

test("unsaved changes prompt before leaving the tab or page", async ({ page, server }) => {
  await page.goto(`${server.url}/team`);
  await page.getByRole("link", { name: "Mobile Notifications" }).click();
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Log" }).click();
  await page.getByRole("button", { name: "Search delivery log" }).click();
  await page.keyboard.type("Ada");
  await expect(page.getByText("No notifications match")).toBeVisible();
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Rules" }).click();
  await page.getByLabel("Remind after (minutes)").fill("7");
  await page.getByLabel("Notify after (seconds)").fill("300");

  const dialog = page.getByRole("dialog", { name: "Leave without saving?" });
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Log" }).click();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(dialog).toBeHidden();
  await page.getByRole("link", { name: "Live Chat" }).click();
  await expect(dialog).toContainText("Unanswered chat, Customer reply");
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(dialog).toBeHidden();
  await expect(page).toHaveURL(/\/notifications\/rules$/);
  await expect(page.getByLabel("Notify after (seconds)")).toHaveValue("300");
  await expect(page.getByLabel("Remind after (minutes)")).toHaveValue("7");

  await page.goBack();
  await expectAccessibleEverywhere(page);
  await dialog.getByRole("button", { name: "Leave" }).click();
  await expect(page.getByRole("heading", { name: "Delivery log" })).toBeVisible();
  await expect(dialog).toBeHidden();
});

test("save bar doesn't cover the focused field", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/notifications/rules`);
  const minutes = page.getByLabel("Remind after (minutes)");
  await minutes.evaluate((field) => field.scrollIntoView({ block: "end" }));
  await minutes.fill("7");
  await expect(page.getByRole("button", { name: "Save" })).toBeInViewport({ ratio: 1 });
  const isUncovered = minutes.evaluate((field) => {
    const { left, top, width, height } = field.getBoundingClientRect();
    return document.elementFromPoint(left + width / 2, top + height / 2) === field;
  });
  expect(await isUncovered).toBe(true);
});

test("closing the window with unsaved changes prompts first", async ({ page, server }) => {
  await page.goto(`${server.url}/notifications/usage`);
  await page.getByLabel("Team texts per day").fill("300");
  const dialogEvent = page.waitForEvent("dialog");
  await page.close({ runBeforeUnload: true });
  const dialog = await dialogEvent;
  expect(dialog.type()).toBe("beforeunload");
  await dialog.accept();
});

test("page works with only a keyboard", async ({ page, server, db }) => {
  const org = orgOf(db);
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  const tabTo = async (name: string | RegExp, role: "button" | "switch" | "link" = "button") => {
    const target = page.getByRole(role, { name, exact: typeof name === "string" }).first();
    for (let presses = 0; presses < 120; presses += 1) {
      if (await target.evaluate((element) => element === document.activeElement)) {
        return;
      }
      await page.keyboard.press("Tab");
    }
    throw new Error(`the keyboard does not reach ${name}`);
  };
  await expect(page.getByRole("button", { name: "Add a phone number" })).toBeVisible();
  await tabTo("Add a phone number");
  await page.keyboard.press("Enter");
  await expect(page.getByLabel("Name", { exact: true })).toBeFocused();
  await page.keyboard.type("Night desk");
  await page.keyboard.press("Tab");
  await page.keyboard.type("415 555 0188");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("list", { name: "Recipients" })).toContainText("Night desk");
  await expect(page.getByRole("dialog", { name: "Add a phone number" })).toBeHidden();
  await expect(page.getByRole("button", { name: "Add a phone number" })).toBeFocused();
  await tabTo("More actions for Night desk");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menu")).toBeVisible();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Remove Night desk?" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog", { name: "Remove Night desk?" })).toBeHidden();
  await tabTo("Rules", "link");
  await page.keyboard.press("Enter");
  await tabTo("New chat", "switch");
  await page.keyboard.press("Space");
  await tabTo("Save");
  await page.keyboard.press("Enter");
  await expect.poll(() => org.settings.types).not.toContain("new_chat");
});

test("page retries after failing to load", async ({ page, server, db, consoleErrors }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/replies`);
  await expect(page.getByRole("heading", { name: "Replies", level: 1 })).toBeVisible();
  server.down = true;
  await page.getByRole("link", { name: "Mobile Notifications" }).click();
  await expect(page.getByText("Couldn't reach the server").first()).toBeVisible({ timeout: 30_000 });
  server.down = false;
  await expect(page.getByText("1 person is texted")).toBeVisible({ timeout: 20_000 });
  // React logs every render error to the console.
  for (const error of consoleErrors.splice(0)) {
    expect(error).toContain("Couldn't reach the server");
  }
});
