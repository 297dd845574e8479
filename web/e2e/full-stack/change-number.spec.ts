/** What an owner is warned about before changing or disconnecting the Twilio number. */
import { expect } from "./harness.ts";
import { test } from "./new-server.ts";

const FIRST = "+14155550111";
const SECOND = "+14155550122";

test("changing and disconnecting a number each say what will stop working", async ({ page, newServer }) => {
  const { setupLink = "", email, password, accountSid, authToken, admin } = newServer.config;
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const send = async (method: string, path: string, body: object) => {
    const request = { method, headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    const url = `/api/v1${path}`;
    expect(
      await page.evaluate(async (call) => (await fetch(call.url, call.request)).ok, { url, request }),
    ).toBe(true);
  };

  await page.goto(setupLink);
  const code = new URL(setupLink).hash.slice(1);
  await send("POST", "/setup", { code, business_name: "Harbor Plumbing", name: "Dana", email, password });
  const credentials = { account_sid: accountSid, auth_token: authToken };
  for (const phone_number of [FIRST, SECOND]) {
    await send("PUT", "/connections/twilio", { credentials, phone_number });
    await send("POST", "/connections/twilio/webhooks", {});
  }
  await page.goto(`${admin}/twilio-and-email`);

  await press("Disconnect Twilio");
  await expect(page.getByRole("dialog")).toContainText("your former number, (415) 555-0111, will also stop");
  await press("Cancel");

  await press("Change Twilio");
  await press("Find my numbers");
  const warning = page.getByText("Twilio registers each number separately");
  await expect(page.getByLabel("Twilio number")).toHaveValue(SECOND);
  await expect(warning).toBeHidden();
  await page.getByLabel("Twilio number").selectOption(FIRST);
  await expect(warning).toBeVisible();
  await expect(page.getByText("Have your team save it as a contact")).toBeVisible();
});
