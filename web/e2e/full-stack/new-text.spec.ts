/** New text, contact forms, and reminders on a phone, against real servers. */
import type { Page } from "@playwright/test";
import { expect, type Harness, test } from "./harness.ts";
import { expectMobileFriendly, logIn, PHONE } from "./helpers.ts";

test.use({ viewport: PHONE.viewport, hasTouch: true, isMobile: true });

async function turnOnTexts(page: Page, harness: Harness): Promise<void> {
  const url = `${harness.config.admin}/api/v1/notifications/settings`;
  const data = await (await page.request.get(url)).json();
  Object.assign(data.customer_texts, {
    terms_url: "https://a.example/t",
    privacy_url: "https://a.example/p",
  });
  await expect(await page.request.put(url, { data, headers: { Origin: harness.config.admin } })).toBeOK();
}

test("New text explains what's missing, and a retry after a lost response is saved once", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await page.getByRole("button", { name: "New text" }).click();
  const dialog = page.getByRole("dialog");
  const send = dialog.getByRole("button", { name: "Send", exact: true });
  await dialog.getByLabel("Terms of service URL").pressSequentially("a.example/terms");
  await dialog.getByLabel("Privacy policy URL").fill("www.a.example/privacy");
  await dialog.getByRole("button", { name: "Continue" }).click();
  await dialog.getByLabel("Mobile number").fill("+44 7400 123456");
  await expect(dialog).toContainText("country");
  await dialog.getByLabel("Mobile number").fill("415 555 0134");
  await page.mouse.click(2, 2);
  await expect(dialog.getByLabel("Mobile number"), "a tap outside keeps the input").toHaveValue(/0134/);
  await dialog.getByRole("button", { name: "On my way" }).click();
  await send.click();
  await expect(dialog).toContainText("Confirm that the customer agreed");
  await expectMobileFriendly(page);

  await dialog.getByRole("checkbox").check();
  await page.route("**/api/v1/conversations", (route) => route.fetch().then(() => route.abort()), {
    times: 1,
  });
  await send.click();
  await expect(dialog).toContainText("Couldn't reach the server");
  const retry = page.waitForResponse("**/api/v1/conversations");
  await send.click();
  expect((await retry).status()).toBe(200);
  await expect(page.getByText("recorded that the customer agreed to texts")).toBeVisible();

  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("menuitem", { name: "Remind me…" }).click();
  await dialog.getByLabel("Or choose a date").fill("2099-05-04");
  await dialog.getByRole("button", { name: "Set reminder" }).click();
  await expect(page.getByText(/We'll remind you on May 4, 2099 at 8:00/)).toBeVisible();
});

test("a form lead appears in Live Chat, where staff can record consent", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await turnOnTexts(page, harness);
  await page.goto(`${harness.config.admin}/integrations`);
  await page.getByRole("button", { name: "Create URL" }).click();
  const url = await page.getByText(/^http\S+\/forms\//).innerText();
  await expect(
    await page.request.post(url, { form: { name: "Ada", phone: "4155550134", message: "Slow drain" } }),
  ).toBeOK();

  await page.goto(`${harness.config.admin}/inbox`);
  await page.getByText("(Form) Slow drain").click();
  await page.getByRole("button", { name: "Customer agreed to texts…" }).click();
  await page.getByRole("button", { name: "Record consent" }).click();
  await expect(page.getByText("recorded that the customer agreed to texts")).toBeVisible();
  await expect(page.getByText("hasn't agreed to texts")).toBeHidden();
});

test("replying to a lead warns that their newer form didn't agree to texts", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await turnOnTexts(page, harness);
  const { admin } = harness.config;
  const created = await page.request.post(`${admin}/api/v1/contact-forms`, { headers: { Origin: admin } });
  const { url } = await created.json();
  await page.request.post(url, { form: { phone: "4155550134", message: "Slow drain", sms_consent: "yes" } });
  await page.request.post(url, { form: { phone: "415-555-0134", message: "Call me instead" } });

  await page.goto(`${admin}/inbox`);
  await page.getByText("(Form) Slow drain").click();
  await page.locator("#composer").fill("Is ten OK?");
  await expect(page.getByText("didn't agree to texts in a newer chat")).toBeVisible();
  await expectMobileFriendly(page);
  await page.getByRole("link", { name: "Open that chat" }).click();
  await expect(page.getByRole("log")).toContainText("Call me instead");
});

test("saving a customer's number asks whether they agreed to texts", async ({
  page,
  freshHarness: harness,
}) => {
  await logIn(page, harness);
  await turnOnTexts(page, harness);
  const { admin } = harness.config;
  const created = await page.request.post(`${admin}/api/v1/contact-forms`, { headers: { Origin: admin } });
  const form = { email: "ada@example.com", message: "Call me at 646-555-0121 about the drain" };
  await page.request.post((await created.json()).url, { form });

  await page.goto(`${admin}/inbox`);
  await page.getByText("(Form) Call me").click();
  await page.getByRole("button", { name: /as their number/ }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByLabel("Phone number")).toHaveValue("646-555-0121");
  await expect(dialog.getByRole("checkbox")).not.toBeChecked();
  await expectMobileFriendly(page);

  await dialog.getByRole("checkbox").check();
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("recorded that the customer agreed to texts")).toBeVisible();
});
