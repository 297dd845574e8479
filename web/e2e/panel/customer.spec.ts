/** The customer sidebar and "Remind me". */
import { ago } from "../fake/admin/desk.ts";
import { listen, told } from "./alerts.ts";
import { chatOf, expect, test } from "./fixtures.ts";
import { customerOf, more } from "./live-chat.ts";
import { fill } from "./scene.ts";

const LIST = "nav[aria-label$=chats] :is(h2, a bdi)";

test("agent sees previous chats, and phone numbers and addresses are linked", async ({
  page,
  server,
  desk,
}) => {
  desk.me.role = "agent";
  const email = "ada@example.org";
  desk.agentSays(
    desk.begins("A. Whitcombe", "Bath tap drips", { email, minutesAgo: 90_000 }).id,
    "Done",
    desk.colleague,
  );
  const { id } = desk.begins("Ada", "I am at 12 Mill Road, ring 0117 496 0163.", { email });
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log.getByRole("link", { name: "0117 496 0163" })).toHaveAttribute("href", "tel:01174960163");
  await expect(log.getByRole("link", { name: "12 Mill Road" })).toHaveAttribute(
    "href",
    /maps.*12%20Mill%20Road$/,
  );
  await expect(customerOf(page)).toContainText("LeaksWhere Ada started the chat");
  const earlier = customerOf(page).getByRole("link", { name: "Bath tap drips" });
  await expect(earlier).toContainText("as A. Whitcombe · Luis Ortega");
  await earlier.click();
  await expect(chatOf(page).locator("h1")).toHaveText("A. Whitcombe");
});

test("reminder is listed under Later, notifies when due, and syncs across devices", async ({
  page,
  context,
  server,
  desk,
}) => {
  const { id } = desk.begins("Wei", "Hello", { minutesAgo: 5 });
  const other = desk.begins("Tom", "Hello", { minutesAgo: 9 }).id;
  for (const chat of [other, id]) desk.agentSays(chat, "I will ask.", desk.me, undefined, ago(4));
  await listen(context, "granted");
  await page.clock.install();
  await page.goto(`${server.url}/inbox/${id}`);
  await more(page, "Remind me in an hour");
  await expect(chatOf(page)).toContainText(/We'll remind you .* You'll only see it here/);
  await expect(page.locator(LIST)).toHaveText(["Replied", "Tom", "Later", "Wei"]);
  await page.getByRole("link", { name: /^Tom\b/ }).click();
  await page.clock.fastForward("59:00");
  await expect(page.locator(LIST)).toHaveText(["Replied", "Tom", "Later", "Wei"]);
  await page.clock.fastForward("01:05");
  await expect(page.locator(LIST)).toHaveText(["Reminders", "Wei", "Replied", "Tom"]);
  await expect.poll(() => told(page)).toEqual(["Wei: Reminder: follow up with Wei", "sound"]);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(chatOf(page)).toContainText("Reminder: follow up on this chat.");
  desk.followUps.delete(id);
  desk.change(id, {});
  await expect(page.locator(LIST)).toHaveText(["Replied", /Wei|Tom/, /Wei|Tom/]);
});

test("reminder doesn't move a waiting chat to Later", async ({ page, server, desk }) => {
  const { maria } = fill(desk);
  await page.goto(`${server.url}/inbox/${maria}`);
  await more(page, "Remind me tomorrow");
  await expect(chatOf(page)).toContainText(/We'll remind you (tomorrow )?at 8:00/);
  await expect(page.locator(LIST).nth(1)).toHaveText("Maria Keller");
  await expect(page.getByRole("heading", { name: "Later" })).toBeHidden();
  await chatOf(page).getByRole("button", { name: "Cancel" }).click();
  await expect.poll(() => desk.followUps.size).toBe(0);
});
