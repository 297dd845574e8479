/** Correcting a form's fields on a phone, against real servers. */
import { expect, test } from "./harness.ts";
import { expectMobileFriendly, logIn, PHONE } from "./helpers.ts";

test.use({ viewport: PHONE.viewport, hasTouch: true, isMobile: true });

test("choosing roles changes the preview, and consent needs confirmation", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  const { admin } = harness.config;
  const created = await page.request.post(`${admin}/api/v1/contact-forms`, { headers: { Origin: admin } });
  const form = { 1: "Ida Moss", 2: "4155550134", 3: "The boiler rattles at night", "4[]": "Text me updates" };
  await expect(await page.request.post((await created.json()).url, { form })).toBeOK();

  await page.goto(`${admin}/integrations`);
  const preview = page.getByRole("figure", { name: "Sample text message" });
  await page.getByLabel("Field 1").selectOption("name");
  await expect(preview).toContainText("from Ida Moss: (Form) The boiler rattles at night");

  await page.getByLabel("Field 4").selectOption("consent");
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(preview).toContainText("Can't text them");
  await page.getByLabel("Field 4").selectOption("consent");
  await expect(page.getByLabel("Checkbox wording")).toHaveValue("Text me updates");
  await page.getByRole("button", { name: "Confirm" }).click();
  await expect(page.getByText("Recorded as “Text me updates”")).toBeVisible();
  await expect(preview).not.toContainText("Can't text them");
  await expectMobileFriendly(page);
});

test("form in an undeclared encoding is explained", async ({ page, freshHarness: harness }) => {
  await logIn(page, harness);
  const { admin } = harness.config;
  const created = await page.request.post(`${admin}/api/v1/contact-forms`, { headers: { Origin: admin } });
  await expect(await page.request.post((await created.json()).url, { data: "message=mon%F3xido" })).toBeOK();

  await page.goto(`${admin}/integrations`);
  await expect(page.getByText("some characters were lost")).toBeVisible();
  await expectMobileFriendly(page);

  const guide = await page.getByRole("link", { name: "declare its encoding" }).getAttribute("href");
  await page.goto(`${admin}${guide}`);
  await expect(page.getByRole("heading", { name: "Character encoding" })).toBeVisible();
});
