/** Notification deliveries in the chat timeline. */
import { randomUUID } from "node:crypto";
import { ago } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { PHONE } from "../host-pages.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";

test.use(PHONE);

test("many notifications don't push an urgent message out of view", async ({ page, server, db }) => {
  const { id } = db.startChat("José", "I smell gas in the cellar", {
    minutesAgo: 60,
    urgent_since: ago(60),
  });
  const notices = noticesOf(db);
  const recipients = ["Sam", "Ana", "Ben", "Eva", "Uli"].map((name, index) =>
    notices.addRecipient(name, `+1415555267${index}`),
  );
  const explanation = { title: "The number is not registered", remedy: "Register it (A2P 10DLC)." };
  const failed = { state: "failed", step: "failed", code: 30034, explanation } as const;
  for (let minutesAgo = 59; minutesAgo > 0; minutesAgo -= 5) {
    const event_id = randomUUID();
    for (const [index, recipient] of recipients.entries()) {
      const delivery = notices.addDelivery("urgent_chat", recipient, minutesAgo, {
        event_id,
        ...(index > 1 && failed),
      });
      db.recordActivity(id, { type: "notice", delivery }, ago(minutesAgo));
    }
  }
  await page.goto(`${server.url}/inbox/${id}`);
  const log = page.getByRole("log");
  await expect(log.locator("summary")).toHaveText(/^Texted Sam and Ana in \d+ sec · 3 people not notified$/);
  await expect(log.getByText("I smell gas")).toBeInViewport({ ratio: 1 });
  await expect(log.getByText("A2P 10DLC").first()).toBeHidden();
  await expect(replyBox(page), "the keyboard stays closed").not.toBeFocused();
  await expectAccessible(page);
  await replyBox(page).tap();
  await log.locator("summary").tap();
  await expect(log.getByText("A2P 10DLC").first()).toBeInViewport();
  await expect(log.locator("summary")).toBeInViewport();
});
