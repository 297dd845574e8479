/**
 * The installed app against real servers. Pushes decrypted by the simulator are relayed to the real service worker.
 */

import { replyBox } from "../admin/live-chat-helpers.ts";
import { emulateStandaloneDisplay, waitForServiceWorker } from "../admin/offline-helpers.ts";
import { button } from "../buttons.ts";
import {
  deliverPush,
  type FakeSubscription,
  getShownNotifications,
  stubPushManager,
  tapNotification,
} from "../fake-push.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { expect, test } from "./harness.ts";
import {
  collectErrors,
  logIn,
  openIsolatedPage,
  PHONE,
  SMS_TIMEOUT_MS,
  startChat,
  uniqueMarker,
} from "./helpers.ts";

test.use({ launchOptions: FULL_BROWSER });

test("tapping a push opens the chat and cancels the text, and an offline reply prompts on conflict", async ({
  page,
  browser,
  harness,
}) => {
  test.slow();
  const { admin, twilio } = harness.config;
  const callApi = async (method: string, path: string, data?: object) => {
    const options = { method, data, headers: { Origin: admin }, failOnStatusCode: true };
    return (await page.request.fetch(`${admin}/api/v1/${path}`, options)).json().catch(() => null);
  };
  await logIn(page, harness);
  const sam = await harness.createTeammate(`Sam ${uniqueMarker()}`);
  const { users } = (await callApi("GET", "users")) as { users: { id: string; email: string }[] };
  const user_id = users.find(({ email }) => email === sam.email)?.id;
  const newRecipient = { name: sam.name, phone: "+14155552699", role: "manager", verified: true, user_id };
  const recipient = await callApi("POST", "notifications/recipients", newRecipient);

  const { public_key } = await callApi("GET", "me/push");
  const subscribed = await fetch(`${twilio}/control/devices/${public_key}`, { method: "POST" });
  const subscription = (await subscribed.json()) as FakeSubscription;
  const [phoneContext, phone] = await openIsolatedPage(browser, { ...PHONE, serviceWorkers: "allow" });
  const errors = collectErrors(phone);
  await emulateStandaloneDisplay(phoneContext);
  await stubPushManager(phoneContext, subscription);
  const relayPush = async (text: string) => {
    let push: string | undefined;
    await expect(async () => {
      const response = await fetch(subscription.endpoint.replace("/push/", "/control/push/"));
      const { pushes } = (await response.json()) as { pushes: { content: object }[] };
      push = pushes.map(({ content }) => JSON.stringify(content)).find((payload) => payload.includes(text));
      expect(push).toBeDefined();
    }).toPass({ timeout: SMS_TIMEOUT_MS });
    await deliverPush(phone, push ?? "");
    await expect.poll(async () => JSON.stringify(await getShownNotifications(phone))).toContain(text);
    return JSON.parse(push ?? "") as { deskbell: { chat: string } };
  };

  await logIn(phone, harness, sam.email);
  await phone.getByRole("link", { name: "Set up notifications" }).click();
  await waitForServiceWorker(phone);
  await button(phone, "Turn on").click();
  await button(phone, "Test this phone in 5 seconds").click();
  await relayPush("This is how you'll be notified of new chats.");
  await button(phone, "Yes, I heard it").click();
  await phone.getByLabel("Text me if I haven't opened the chat").selectOption("After 5 minutes");
  await expect.poll(async () => JSON.stringify(await callApi("GET", "audit"))).toContain('"to":300');

  const question = `${uniqueMarker()} My tap drips`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  const { chat } = (await relayPush(question)).deskbell;
  await tapNotification(phone, `chat-${chat}`);
  await expect(phone.getByRole("log")).toContainText(question);
  const log = async () =>
    JSON.stringify(await callApi("GET", `notifications/deliveries?conversation_id=${chat}`));
  await expect.poll(log).toContain("The recipient already viewed the chat in the app.");

  await phoneContext.setOffline(true);
  await phone.clock.setSystemTime(Date.now() - 120_000);
  await replyBox(phone).fill("See you at five");
  await button(phone, "Send").click();
  await expect(phone.getByText("Waiting for connection")).toBeVisible();
  await phone.clock.setSystemTime(Date.now());
  await (await harness.agent()).reply(chat, "We come at three");
  await phoneContext.setOffline(false);
  await expect(phone.getByText("already replied: We come at three")).toBeVisible();
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "We come at three"]);
  await button(phone, "Send mine too").click();
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "We come at three", "See you at five"]);

  expect(errors).toEqual([]);
  await callApi("DELETE", `notifications/recipients/${recipient.id}`);
  for (const context of [visitorContext, phoneContext]) {
    await context.close();
  }
});
