/**
 * The installed app against real servers. Pushes decrypted by the simulator are relayed to the real service worker.
 */
import { FULL_BROWSER } from "../browser.ts";
import { install, untilWorkerRuns } from "../panel/offline.ts";
import { button } from "../panel/phones.ts";
import { deliverPush, type StandIn, shownAlerts, standInForPush, tapAlert } from "../push.ts";
import { answer, complaintsOf, logIn, PHONE, person, SMS_TIMEOUT_MS, sign, writes } from "./people.ts";
import { expect, test } from "./stage.ts";

test.use({ launchOptions: FULL_BROWSER });

test("tapping a push opens the chat and cancels the text, and an offline reply prompts on conflict", async ({
  page,
  browser,
  stage,
}) => {
  test.slow();
  const { admin, twilio } = stage.scene;
  const call = async (method: string, path: string, data?: object) => {
    const options = { method, data, headers: { Origin: admin }, failOnStatusCode: true };
    return (await page.request.fetch(`${admin}/api/v1/${path}`, options)).json().catch(() => null);
  };
  await logIn(page, stage);
  const sam = await stage.colleague(`Sam ${sign()}`);
  const { users } = (await call("GET", "users")) as { users: { id: string; email: string }[] };
  const user_id = users.find(({ email }) => email === sam.email)?.id;
  const listed = { name: sam.name, phone: "+14155552699", role: "manager", verified: true, user_id };
  const recipient = await call("POST", "notifications/recipients", listed);

  const { public_key } = await call("GET", "me/alerts");
  const subscribed = await fetch(`${twilio}/control/devices/${public_key}`, { method: "POST" });
  const standIn = (await subscribed.json()) as StandIn;
  const [phonesContext, phone] = await person(browser, { ...PHONE, serviceWorkers: "allow" });
  const complaints = complaintsOf(phone);
  await install(phonesContext);
  await standInForPush(phonesContext, standIn);
  const handOn = async (words: string) => {
    let push: string | undefined;
    await expect(async () => {
      const told = await fetch(standIn.endpoint.replace("/push/", "/control/push/"));
      const { pushes } = (await told.json()) as { pushes: { content: object }[] };
      push = pushes.map(({ content }) => JSON.stringify(content)).find((one) => one.includes(words));
      expect(push).toBeDefined();
    }).toPass({ timeout: SMS_TIMEOUT_MS });
    await deliverPush(phone, push ?? "");
    await expect.poll(async () => JSON.stringify(await shownAlerts(phone))).toContain(words);
    return JSON.parse(push ?? "") as { deskbell: { chat: string } };
  };

  await logIn(phone, stage, sam.email);
  await phone.getByRole("link", { name: "Set up notifications" }).click();
  await untilWorkerRuns(phone);
  await button(phone, "Turn on").click();
  await button(phone, "Test this phone in 5 seconds").click();
  await handOn("This is how you'll be notified of new chats.");
  await button(phone, "Yes, I heard it").click();
  await phone.getByLabel("Text me if I haven't opened the chat").selectOption("After 5 minutes");
  await expect.poll(async () => JSON.stringify(await call("GET", "audit"))).toContain('"to":300');

  const question = `${sign()} My tap drips`;
  const [visitorsContext, visitor] = await writes(browser, stage, question);
  const { chat } = (await handOn(question)).deskbell;
  await tapAlert(phone, `chat-${chat}`);
  await expect(phone.getByRole("log")).toContainText(question);
  const log = async () =>
    JSON.stringify(await call("GET", `notifications/deliveries?conversation_id=${chat}`));
  await expect.poll(log).toContain("The recipient already viewed the chat in the app.");

  await phonesContext.setOffline(true);
  await phone.clock.setSystemTime(Date.now() - 120_000);
  await answer(phone).fill("I come at five");
  await button(phone, "Send").click();
  await expect(phone.getByText("Waiting for connection")).toBeVisible();
  await phone.clock.setSystemTime(Date.now());
  await (await stage.agent()).say(chat, "We come at three");
  await phonesContext.setOffline(false);
  await expect(phone.getByText("already replied: We come at three")).toBeVisible();
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "We come at three"]);
  await button(phone, "Send mine too").click();
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "We come at three", "I come at five"]);

  expect(complaints).toEqual([]);
  await call("DELETE", `notifications/recipients/${recipient.id}`);
  for (const context of [visitorsContext, phonesContext]) await context.close();
});
