import { within } from "@testing-library/react";
import { expect } from "vitest";
import { ago } from "../../../e2e/fake/admin/db.ts";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { open, test } from "./harness.tsx";
import { expand, expectNoText, expectText, find, press } from "./user-actions.ts";

async function openLog() {
  await open("/notifications/log");
  const log = await find("region", "Delivery log");
  return { log, rows: () => [...log.querySelectorAll("li > button")].map((row) => row.textContent) };
}

test("scheduled text shows its send time", async ({ db }) => {
  const notices = noticesOf(db);
  const dana = notices.addRecipient("Dana Whitfield", "+14155552671");
  const queued = { state: "ready" as const, step: "queued" as const, attempts: [] };
  notices.addDelivery("new_chat", dana, 1, { ...queued, due_at: ago(-120) });
  notices.addDelivery("urgent_chat", dana, 0, queued);
  const { log, rows } = await openLog();
  await expect
    .poll(rows)
    .toEqual([
      expect.stringMatching(/Urgent chat.*Queued/),
      expect.stringMatching(/New chat.*Scheduled for .*\d:\d\d/),
    ]);
  await press(/New chat/, log);
  await expectText("Scheduled for", within(log).getByRole("definition"));
});

test("text with an unknown status can be acknowledged", async ({ db }) => {
  const dana = noticesOf(db).addRecipient("Dana Whitfield", "+14155552671");
  const text = noticesOf(db).addDelivery("new_chat", dana, 5, {
    state: "unknown",
    step: "unknown",
    reason: "never_found",
  });
  const { log } = await openLog();
  await press(/may not have reached Dana/i, log);
  await press("Mark as resolved", log);
  await expectText("Resolved: ", log);
  expect(text.acknowledged_at).toEqual(expect.any(String));
});

test("paginates rows and merges events that span two pages", async ({ server, db }) => {
  const notices = noticesOf(db);
  const names = ["Dana", "Luis", "Sam"];
  const people = names.map((name, index) => notices.addRecipient(name, `+1415555010${index}`));
  for (let chat = 0; chat < 30; chat += 1) {
    const event = { event_id: crypto.randomUUID(), customer: `Customer ${chat}` };
    for (const person of people) {
      notices.addDelivery("new_chat", person, chat * 10, event);
    }
  }
  const { log, rows } = await openLog();
  await expect.poll(rows).toHaveLength(6);
  expect(server.requests.filter((line) => line.includes("/deliveries")).length).toBeLessThanOrEqual(2);
  await press("Show more", log);
  await expect.poll(rows).toHaveLength(26);
  await press(/Customer 16/, log);
  expect(
    within(log)
      .getAllByRole("term")
      .map((term) => term.textContent),
  ).toEqual(names);
  await press("Show more", log);
  await expect.poll(rows).toHaveLength(30);
});

test("agents see masked numbers and no message text", async ({ db }) => {
  noticesOf(db).seed();
  db.me = { ...db.me, role: "agent" };
  const { log } = await openLog();
  await press(/Maria Keller/, log);
  await expand("Details");
  await expectText("+1••••••••34", log);
  await expectNoText(/https:|Harbor Plumbing/, log);
});
