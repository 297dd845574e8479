/** Integer fields accept any thousands separator. */
import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";

const CASES = [
  ["Rules", "Notify after (seconds)", "1'200"],
  ["Rules", "Remind after (minutes)", "1 000"],
  ["Usage", "Team texts per day", "1.000"],
  ["Usage", "Customer texts per day", "2.500"],
] as const;

test("thousands separators stay as typed and are parsed on save", async ({ page, server, db }) => {
  await page.goto(`${server.url}/notifications`);
  for (const [tab, label, typed] of CASES) {
    await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: tab }).click();
    const field = page.getByLabel(label);
    await field.clear();
    await field.pressSequentially(typed);
    await expect(field).toHaveValue(typed);
    await expect(field).toHaveAttribute("inputmode", "numeric");
    await field.press("Enter");
    await expect(page.getByRole("button", { name: "Save" })).toBeHidden();
  }
  await page.getByText("Costs", { exact: true }).click();
  await page.getByLabel("Price per text").clear();
  await page.getByLabel("Price per text").pressSequentially("0,05");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("button", { name: "Save" })).toBeHidden();
  await expect(page.getByText("Saved", { exact: true }).first()).toBeVisible();
  expect(orgOf(db).settings).toMatchObject({
    daily_cap_segments: 1_000,
    customer_texts: { daily_cap_segments: 2_500 },
    customer_reply_after_s: 1_200,
    unassigned_after_s: 60_000,
    price_per_segment: "0.05",
  });
});

test("fractions show a field error, and Discard restores the value", async ({ page, server, db }) => {
  const { version } = orgOf(db).settings;
  await page.goto(`${server.url}/notifications`);
  for (const [tab, label] of CASES) {
    await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: tab }).click();
    const field = page.getByLabel(label);
    const before = await field.inputValue();
    for (const typed of ["1.5", "2,50"]) {
      await field.fill(typed);
      await field.press("Enter");
      await expect(field).toHaveAccessibleDescription(/Enter a whole number/);
      await expect(field).toHaveValue(typed);
    }
    await page.getByRole("button", { name: "Discard" }).click();
    await expect(field).toHaveValue(before);
  }
  expect(orgOf(db).settings.version).toBe(version);
});
