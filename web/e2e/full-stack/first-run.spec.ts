/** From an empty database to a texted reply, on a phone, with no credentials in the environment. */
import { bubbles } from "../admin/live-chat-helpers.ts";
import { expect } from "./harness.ts";
import { collectErrors, expectMobileFriendly, PHONE, startChat, waitForSmsLink } from "./helpers.ts";
import { test } from "./new-server.ts";

test.use({ viewport: PHONE.viewport, timezoneId: "America/Los_Angeles" });

test("owner finishes setup in the browser and replies by text", { tag: "@quick" }, async ({
  page,
  browser,
  newServer,
}) => {
  const { setupLink = "", email, password, owner, accountSid, authToken, admin, twilio } = newServer.config;
  const errors = collectErrors(page);
  const press = (name: string) => page.getByRole("button", { name }).click();
  await page.goto(setupLink);
  await page.getByLabel("Business name").fill("Harbor Plumbing");
  await page.getByLabel("Your name").fill("Dana");
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await press("Continue");
  await page.getByLabel("Your mobile number").fill(owner);
  await press("Continue");

  await expect(page.getByText(/^At 2 AM/)).toContainText(
    /wait until 7:00.AM.*call if no one responds in 3 minutes/,
  );
  await expectMobileFriendly(page);
  await press("Continue");

  await expect(page.getByLabel("Privacy policy URL")).toBeInViewport();
  await expectMobileFriendly(page);
  await page.getByLabel("Terms of service URL").fill("harbor.example/terms");
  await page.getByLabel("Privacy policy URL").fill("harbor.example/privacy");
  await press("Continue");

  await page.getByLabel("Account SID").fill(accountSid);
  await page.getByLabel("Auth token", { exact: true }).fill("wrong");
  await press("Find my numbers");
  await expect(page.getByRole("alert")).toContainText("Twilio didn't accept");
  await expectMobileFriendly(page);
  await page.getByLabel("Auth token", { exact: true }).fill(authToken);
  await press("Find my numbers");
  await press("Connect number");
  await expect(page.getByText("Your number is (500) 555-0006")).toBeVisible();
  await press("Continue");
  await press("Send a test");
  await expect(page.getByText("Delivered at")).toBeVisible();
  await press("Continue");

  const opened = page.context().waitForEvent("page");
  await page.getByRole("link", { name: "Try it as a customer" }).click();
  const chatPage = await opened;
  await expect(chatPage.getByText("Harbor Plumbing").first()).toBeVisible();
  await chatPage.close();
  await press("Go to Live Chat");

  const read = async (path: string) => (await page.request.get(`${admin}/api/v1${path}`)).json();
  expect(await read("/notifications/settings")).toMatchObject({
    customer_texts: { terms_url: "https://harbor.example/terms" },
    opening_hours: { weekly: { monday: [{ from: "09:00", to: "17:00" }] } },
    quiet_hours: { time_zone: "America/Los_Angeles", weekly: { sunday: [{ from: "22:00", to: "07:00" }] } },
  });
  expect(await read("/routing")).toMatchObject({
    can_call: true,
    routing: { urgent: { call_after_min: 3 } },
  });

  // An emergency is texted whatever the time of day.
  const [context, visitor] = await startChat(browser, newServer, "Burst pipe in the basement");
  await waitForSmsLink(newServer, "Burst pipe");
  // No person replies this quickly, so without the name, Deskbell would ask who it's for.
  await page.request.post(`${twilio}/control/inbound`, { data: { from: owner, body: "Maria: On my way" } });
  await expect(visitor.page.getByText("On my way").first()).toBeVisible();
  await page.getByRole("link", { name: /Urgent.*On my way|On my way.*Urgent/ }).click();
  await expect(bubbles(page).last()).toHaveText("On my way");
  await context.close();
  expect(errors).toEqual([]);
});
