/** Rotations, time off, chat offers, and groups. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import type { Page } from "@playwright/test";
import type { FakeDb } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { onCallOf } from "../fake/admin/on-call.ts";
import { routingOf } from "../fake/admin/routing.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { assignTo, replyBox } from "./live-chat-helpers.ts";
import { getNotifications, spyOnNotifications } from "./notification-spy.ts";
import { seedChats } from "./sample-data.ts";

test.use({ timezoneId: "America/New_York" });

type Person = Schemas["NamedRecipient"];

const GROUP_ID = randomUUID();
const newYork = (time: string) => new Date(`${time}-05:00`).toISOString();
const SATURDAY = newYork("2026-12-26T12:00");
/** The weekly shift change. Week 0 starts on December 28. */
const monday = (week: number) => new Date(Date.UTC(2026, 11, 28 + 7 * week, 13)).toISOString();

function shift(recipient: Person | null, from: string, until: string, in_place_of: Person | null = null) {
  return { group_id: GROUP_ID, recipient, from, until, in_place_of };
}

/** Splits or reassigns the shift at `index`. The next time-off request returns the covered parts as changed. */
function replaceShift(db: FakeDb, index: number, ...parts: Schemas["Shift"][]): void {
  onCallOf(db).shifts.splice(index, 1, ...parts);
  onCallOf(db).changedShifts = parts.filter(({ in_place_of }) => in_place_of);
}

const makeGroup = (name: string, members: string[]) => ({
  id: randomUUID(),
  name,
  members,
  pages: [],
  words: [],
});

/** Ben is on call the week of December 21, followed by Dana (the current user) and Ana. */
async function setUpRotation(page: Page, db: FakeDb) {
  const notices = noticesOf(db);
  const ben = notices.addRecipient("Ben", "+14155552671");
  const dana = notices.addRecipient("Dana", "+14155552672", { user_id: db.me.id });
  const ana = notices.addRecipient("Ana", "+14155552673");
  const turns = { every: "week", since: "2026-12-21", at: "08:00" } as const;
  routingOf(db).routing.groups = [
    { ...makeGroup("Plumbers", [ben.id, dana.id, ana.id]), id: GROUP_ID, turns },
  ];
  onCallOf(db).shifts = [
    shift(ben, SATURDAY, monday(0)),
    ...[dana, ana, ben, dana, ana, ben, dana].map((person, week) =>
      shift(person, monday(week), monday(week + 1)),
    ),
  ];
  await page.clock.install({ time: SATURDAY });
  return { ben, dana, ana, banner: page.getByRole("list", { name: "On call" }) };
}

test("cover can't outlast the shift, and the banner tracks schedule changes", async ({
  page,
  server,
  db,
}) => {
  const { ben, dana, ana, banner } = await setUpRotation(page, db);
  await page.goto(`${server.url}/inbox`);
  await expect(banner).toContainText("Ben is on call until Monday at 8:00 AM");
  await banner.getByRole("button", { name: "Cover shift" }).click();
  await expect(page.getByLabel("Until")).toHaveValue("2026-12-28T08:00");
  await page.getByLabel("Until").fill("2026-12-29T08:00");
  await page.getByRole("dialog").getByRole("button", { name: "Cover shift", exact: true }).click();
  await expect(page.getByText("This shift ends Mon Dec 28, 8:00 AM")).toBeVisible();
  await expectAccessible(page);
  await page.getByLabel("Until").fill("2026-12-27T09:00");
  const until = newYork("2026-12-27T09:00");
  replaceShift(db, 0, shift(dana, SATURDAY, until, ben), shift(ben, until, monday(0)));
  await page.getByRole("dialog").getByRole("button", { name: "Cover shift", exact: true }).click();
  await expect(banner).toContainText("You are on call until tomorrow at 9:00 AM");
  await expect(banner.getByRole("button", { name: "Add time off" })).toBeFocused();
  expect(onCallOf(db).absences).toMatchObject([
    { recipient: { id: ben.id }, instead: { id: dana.id }, until },
  ]);

  await page.clock.fastForward("22:00:00");
  await expect(banner).toContainText("Ben is on call until tomorrow at 8:00 AM");
  const span = { from: "2026-12-27T14:00:00Z", until: "2026-12-27T22:00:00Z" };
  for (const recipient of [ben, dana, ana]) {
    onCallOf(db).absences.push({ id: randomUUID(), recipient, ...span });
  }
  replaceShift(db, 1, shift(null, span.from, span.until, ben), shift(ben, span.until, monday(0)));
  await page.clock.fastForward("02:01");
  await expect(banner).toContainText(
    "No one is on call until 5:00 PM (all members are away, so everyone is notified)",
  );
});

test("week off can be swapped, seen in the schedule, and canceled", async ({ page, server, db }) => {
  const { dana, ana, banner } = await setUpRotation(page, db);
  await page.goto(`${server.url}/inbox`);
  await banner.getByRole("button", { name: "Ben is on call" }).click();
  await page.getByRole("button", { name: "Add time off" }).click();
  const dialog = page.getByRole("dialog", { name: "Time off", exact: true });
  await dialog.getByLabel("First day").fill("2026-12-28");
  await dialog.getByLabel("Last day").fill("2027-01-03");
  await dialog.getByLabel("Covered by").selectOption("Ana");
  await expect(dialog).toContainText("Starts Mon Dec 28, 8:00 AM.");
  await expect(dialog).toContainText("Ends Mon Jan 4, 8:00 AM.");
  replaceShift(db, 1, shift(ana, monday(0), monday(1), dana));
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(dialog).toContainText("In return, will you cover Ana's week starting Jan 4?");
  replaceShift(db, 2, shift(dana, monday(1), monday(2), ana));
  await dialog.getByRole("button", { name: "Swap", exact: true }).click();
  const swapped = ["Dec 28 – Jan 4 Ana (covering for Dana)", "Jan 4 – Jan 11 Dana (covering for Ana)"];
  await expect(dialog.getByRole("listitem")).toHaveText(swapped);
  expect(onCallOf(db).absences).toMatchObject([
    { recipient: dana, instead: ana, from: monday(0), until: monday(1) },
    { recipient: ana, instead: dana, from: monday(1), until: monday(2) },
  ]);
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(banner.getByRole("button", { name: "Ben is on call" })).toBeFocused();

  await page.keyboard.press("Enter");
  const weeks = page.getByRole("region", { name: "On call" }).getByRole("listitem");
  await expect(weeks).toContainText(["Now – Dec 28 Ben", ...swapped, "Feb 1 – Feb 8 Ben"]);
  await expectAccessible(page);
  replaceShift(db, 1, shift(dana, monday(0), monday(1)));
  await page.getByRole("button", { name: "Remove (Dana" }).click();
  await expect(weeks.nth(1)).toHaveText("Dec 28 – Jan 4 Dana");
  expect(onCallOf(db).absences).toMatchObject([{ recipient: ana }]);
  await expect(
    page.getByText("On call: Dana (Dec 28 – Jan 4). The other half of the swap still applies"),
  ).toBeVisible();
});

test("one day off offers no swap and flags an unavailable substitute", async ({ page, server, db }) => {
  const { ben, dana, ana, banner } = await setUpRotation(page, db);
  onCallOf(db).absences.push({
    id: randomUUID(),
    recipient: ben,
    from: "2026-12-29T23:00:00Z",
    until: "2026-12-31T13:00:00Z",
  });
  await page.goto(`${server.url}/inbox`);
  await banner.getByRole("button", { name: "Ben is on call" }).click();
  await page.getByRole("button", { name: "Add time off" }).click();
  const dialog = page.getByRole("dialog", { name: "Time off", exact: true });
  await dialog.getByLabel("First day").fill("2026-12-29");
  await dialog.getByLabel("Covered by").selectOption("Ben (also away)");
  await expect(dialog).toContainText("This person has overlapping time off.");
  const from = newYork("2026-12-29T08:00");
  const until = newYork("2026-12-30T08:00");
  onCallOf(db).changedShifts = [shift(ana, from, until, dana)];
  await dialog.getByLabel("Covered by").selectOption("Ana");
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(dialog.getByRole("listitem")).toHaveText(["Dec 29 – Dec 30 Ana (covering for Dana)"]);
  expect(onCallOf(db).absences[1]).toMatchObject({ recipient: dana, instead: ana, from, until });
  await expect(dialog.getByRole("button", { name: "Done" })).toBeVisible();
});

test("covering a shift ends when the user's own time off begins", async ({ page, server, db }) => {
  const { ben, dana, ana, banner } = await setUpRotation(page, db);
  onCallOf(db).absences.push({
    id: randomUUID(),
    recipient: dana,
    from: "2026-12-28T05:00:00Z",
    until: "2026-12-29T13:00:00Z",
  });
  await page.goto(`${server.url}/inbox`);
  await banner.getByRole("button", { name: "Cover shift" }).click();
  const midnight = newYork("2026-12-28T00:00");
  replaceShift(db, 0, shift(dana, SATURDAY, midnight, ben), shift(ana, midnight, monday(0), ben));
  await page.getByRole("dialog").getByRole("button", { name: "Cover shift", exact: true }).click();
  await expect(page.getByRole("dialog", { name: "You're covering until Monday at 12:00 AM" })).toContainText(
    "On call: Ana until Monday at 8:00 AM.",
  );
  expect(onCallOf(db).absences[1]).toMatchObject({ recipient: ben, instead: dana, until: monday(0) });
  await banner.getByRole("button", { name: "You are on call" }).click();
  await expect(page.getByText("Dec 28, 12:00 AM – 8:00 AM Ana")).toBeVisible();
});

test("server hint flags people who are away or can't be texted", async ({ page, server, db }) => {
  const { ben, dana, ana, banner } = await setUpRotation(page, db);
  const { tom } = seedChats(db);
  ana.role = "owner";
  ben.disabled_reason = "opted_out";
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(banner).toContainText(
    "Ben is on call until Monday at 8:00 AM (can't receive texts, so the owner is notified)",
  );
  await expect.poll(() => db.live.connections).toBe(1);
  dana.away_until = ana.away_until = "2026-12-27T13:00:00Z";
  await expect(async () => {
    db.live.broadcast({ type: "people" });
    await expect(page.getByRole("button", { name: "Dana Whitfield, Away until tomorrow" })).toBeVisible({
      timeout: 1_000,
    });
  }).toPass();
  await assignTo(page, "Ana Away until tomorrow");
});

test("without a rotation, on-call status is hidden but time off works", async ({ page, server, db }) => {
  await setUpRotation(page, db);
  routingOf(db).routing.groups = [];
  onCallOf(db).shifts = [];
  await page.goto(`${server.url}/inbox`);
  await page.getByRole("button", { name: "Dana Whitfield, Available" }).click();
  await page.getByRole("menuitem", { name: "Add time off…" }).click();
  await page.getByLabel("Teammate", { exact: true }).selectOption("Ben");
  await expect(page.getByLabel("Covered by")).toHaveCount(0);
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Ben is away until Sun Dec 27, 12:00 AM. No shifts changed.")).toBeVisible();
  await expect(page.getByText("on call")).toHaveCount(0);
});

test("offer notifies, sorts below urgent chats, moves on, and is claimed by typing", async ({
  page,
  context,
  server,
  db,
}) => {
  const { maria } = seedChats(db);
  const nora = db.startChat("Nora", "Is anybody there?", { minutesAgo: 2, seen_by_agent: 1 }).id;
  const offerTo = ({ id, name }: FakeDb["teammate"]) => ({
    offer: { to: { id, name }, until: new Date(Date.now() + 120_000).toISOString() },
  });
  const claims: string[] = [];
  page.on("request", (request) => request.url().endsWith("/claim") && claims.push(request.url()));
  await spyOnNotifications(context, "granted");
  await page.goto(`${server.url}/inbox`);
  const rows = page.getByRole("region", { name: "Chats" }).getByRole("link");
  await expect(rows.first()).toContainText("Maria");
  await expect.poll(() => db.live.connections).toBe(1);

  db.update(nora, offerTo(db.me));
  await expect(rows).toContainText([/Maria.*Urgent/, /Nora.*For you · 1:\d\d/]);
  await expect.poll(() => getNotifications(page)).toEqual(["Nora: For you: Is anybody there?", "sound"]);
  db.update(nora, offerTo(db.teammate));
  await expect(page.getByRole("dialog", { name: "Now offered to Luis Ortega" })).toBeVisible();
  await expect(rows.filter({ hasText: "Nora" })).toContainText("Offered to Luis");

  await page.getByRole("button", { name: "Mine" }).click();
  db.update(maria, offerTo(db.me));
  await expect(page.getByRole("dialog", { name: "Urgent chat for you from Maria" })).toBeVisible();
  await rows.filter({ hasText: "Maria" }).click();
  await expect(chatPane(page).locator("header")).toContainText("Urgent · For you");
  await replyBox(page).pressSequentially("Coming");
  await expect(chatPane(page).locator("header")).not.toContainText("For you");
  expect(db.find(maria).assignee?.id).toBe(db.me.id);
  expect(claims).toHaveLength(1);
});

test("chat shows its group and can be transferred to another", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  const plumbers = makeGroup("Plumbers", []);
  routingOf(db).routing.groups = [plumbers, makeGroup("Electricians", [])];
  db.update(tom, { group_id: plumbers.id });
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(chatPane(page).locator("header")).toContainText("Assigned to Luis Ortega · Plumbers");
  await assignTo(page, "Transfer to Electricians");
  await expect(chatPane(page).locator("header small")).toHaveText(/^Electricians/);
  await expect(chatPane(page)).toContainText("Dana Whitfield transferred the chat to Electricians");
});
