/** The Routing tab, and how calls appear alongside other deliveries. */
import { readFile } from "node:fs/promises";
import { clickButton } from "../buttons.ts";
import { ago, type FakeDb } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { onCallOf } from "../fake/admin/on-call.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { previewOf, previewStep, routingOf } from "../fake/admin/routing.ts";
import { expect, test } from "./fixtures.ts";

const PATH = "/notifications/routing";

function seedRecipients(db: FakeDb) {
  const notices = noticesOf(db);
  return {
    sam: notices.addRecipient("Sam", "+14155550101", { role: "owner" }),
    ana: notices.addRecipient("Ana", "+14155550102"),
    ben: notices.addRecipient("Ben", "+14155550103"),
  };
}

test("rotations, calls, and groups are previewed before saving", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const { sam, ana, ben } = seedRecipients(db);
  const everyone = [sam, ana, ben];
  previewOf(db).steps = [0, 3, 10, 30, 1_745, 1_805, 1_865].map((minutes) =>
    previewStep(minutes, { sms: everyone }),
  );
  const previewRequest = () => previewOf(db).lastRequest;
  await page.goto(`${server.url}${PATH}`);
  const preview = page.getByRole("region", { name: "Routing preview" });
  await expect(preview).toContainText(
    "Urgent, based on the keyword “burst pipe”. Everyone is notified immediately.",
  );
  await expect(preview.getByRole("listitem")).toHaveText([
    /3:00.*Text to Sam, Ana, and Ben.*5 more times until Mon 10:05/,
  ]);
  expect(previewRequest()).toMatchObject({
    at: "2026-12-20T03:00",
    message: expect.stringMatching(/burst pipe/i),
  });

  const skipped = [ana, ben].map((recipient) => ({
    recipient,
    reason: "not_in_turn" as const,
    explanation: "Sam is on call.",
  }));
  previewOf(db).steps = [
    previewStep(0, { sms: [sam] }, skipped),
    previewStep(3, { sms: [sam], call: [sam] }, skipped),
    previewStep(10, { sms: everyone, call: everyone }),
  ];
  await clickButton(page, "Set up rotation");
  await page.getByLabel("Call", { exact: true }).selectOption("After 3 minutes");
  await expect.poll(previewRequest).toMatchObject({
    routing: { groups: [{ members: [sam.id, ana.id, ben.id] }], urgent: { call_after_min: 3 } },
  });
  await expect(preview.getByRole("listitem")).toHaveText([
    /Text to SamSkips Ana and Ben: Sam is on call/,
    /3:03.*Call to Sam/,
    /3:10.*Text to Sam, Ana, and Ben/,
  ]);
  await expect(preview).toContainText("claims the chat, or presses 1");
  await page.getByRole("button", { name: "Move Sam", exact: true }).press("ArrowDown");
  await page.getByLabel("On", { exact: true }).selectOption("Friday");
  await expect(page.getByText("is on call now")).toContainText(
    /^Sam is on call now.*Ben takes over on Friday/,
  );

  await page.locator("summary", { hasText: "Groups" }).click();
  await clickButton(page, "Add a group");
  await page.keyboard.type("Electricians");
  const added = page.getByRole("group", { name: "Electricians" });
  await added.getByRole("textbox", { name: "Pages" }).fill("/electric");
  await clickButton(page, "Save");
  await expect(added).toContainText("Add at least one person.");
  await added.getByRole("button", { name: "Add Ben" }).click();
  await page.getByLabel("Scenario").selectOption("Custom scenario…");
  previewOf(db).group = "Electricians";
  await page.getByLabel("Page", { exact: true }).fill("/electric/fuses");
  await expect
    .poll(previewRequest)
    .toMatchObject({ page_url: "/electric/fuses", routing: { groups: [{}, { pages: ["/electric"] }] } });
  await expect(preview).toContainText("Routed to Electricians.");
  expect(routingOf(db).routing.groups).toEqual([]);

  await clickButton(page, "Save");
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  expect(routingOf(db).routing).toMatchObject({
    groups: [
      { members: [ana.id, sam.id, ben.id], turns: { every: "week", at: "08:00" } },
      { name: "Electricians", members: [ben.id], pages: ["/electric"] },
    ],
    urgent: { call_after_min: 3 },
  });
});

test("teammate's change is merged, with a prompt only on conflict", async ({ page, server, db }) => {
  seedRecipients(db);
  const stored = routingOf(db);
  const saveAsTeammate = (change: Partial<typeof stored.routing>) => {
    stored.routing = { ...stored.routing, ...change };
    orgOf(db).settings.version += 1;
  };
  const call = page.getByLabel("Call", { exact: true });
  await page.goto(`${server.url}${PATH}`);
  await call.selectOption("Immediately");
  saveAsTeammate({ share: { on: true, most: 2, back_after_min: 2 } });
  await clickButton(page, "Save");
  await expect(page.getByText("Auto-assignment: on")).toBeVisible();
  expect(stored.routing).toMatchObject({ urgent: { call_after_min: 0 }, share: { on: true } });

  await call.selectOption("After 3 minutes");
  saveAsTeammate({ urgent: { ...stored.routing.urgent, call_after_min: 30 } });
  await clickButton(page, "Save");
  await clickButton(page, "Keep theirs");
  await expect(call).toHaveValue("30");

  await call.selectOption("Never");
  saveAsTeammate({ urgent: { ...stored.routing.urgent, call_after_min: 10 } });
  await clickButton(page, "Save");
  await clickButton(page, "Keep mine");
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  expect(stored.routing.urgent.call_after_min).toBeNull();

  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Recipients" }).click();
  const saved = page.waitForResponse((response) => response.request().method() === "PUT");
  await page.getByRole("switch", { name: "Notifications on" }).click();
  expect((await saved).status()).toBe(200);
});

test("rotation requires a shift time and shows on the Recipients tab", async ({ page, server, db }) => {
  const { sam } = seedRecipients(db);
  await page.goto(`${server.url}${PATH}`);
  await clickButton(page, "Set up rotation");
  await page.getByLabel("At", { exact: true }).fill("");
  await clickButton(page, "Save");
  await expect(page.getByText("Enter a shift change time.", { exact: true })).toBeVisible();
  expect(routingOf(db).routing.groups).toEqual([]);
  await page.getByLabel("At", { exact: true }).fill("07:00");
  await expect(page.getByText("unless they have time off")).toBeVisible();
  await clickButton(page, "Save");
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  await expect(page.getByText("unless they have time off")).toBeHidden();

  const group_id = routingOf(db).routing.groups[0]?.id ?? "";
  onCallOf(db).shifts = [{ group_id, recipient: sam, from: ago(60), until: ago(-60) }];
  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Recipients" }).click();
  await expect(page.getByText("3 people can be texted")).toContainText(
    "the person on call is notified first",
  );
});

test("missing calling setup and time zone show warnings", async ({ page, server, db }) => {
  seedRecipients(db);
  Object.assign(routingOf(db), { can_call: false, time_zone: null });
  await page.goto(`${server.url}${PATH}`);
  await expect(page.getByLabel("Call", { exact: true })).toBeDisabled();
  await expect(page.getByText("Calling isn't set up")).toBeVisible();
  await clickButton(page, "Set up rotation");
  await expect(page.getByText("Shift times are in UTC")).toBeVisible();
  await clickButton(page, "Notify everyone instead");
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
});

test("calls can be tested, saved as a contact, and aren't counted as texts", async ({ page, server, db }) => {
  const { sam, ana } = seedRecipients(db);
  const notices = noticesOf(db);
  notices.businessNumber = "+14155550111";
  orgOf(db).settings.business_name = "Pipes, Taps; Co";
  const event = { event_id: crypto.randomUUID(), customer: "Maria" };
  notices.addDelivery("urgent_chat", sam, 5, event);
  notices.addDelivery("urgent_chat", ana, 5, { ...event, step: "not_sent", reason: "not_in_turn" });
  notices.addDelivery("urgent_chat", sam, 4, {
    ...event,
    provider: "call",
    step: "failed",
    reason: "no_key",
  });
  await page.goto(`${server.url}/notifications/log`);
  await expect(page.getByText("Texts are working. The last one reached Sam")).toBeVisible();
  await page.getByRole("button", { name: /delivered to Sam in 3 sec · called Sam/ }).click();
  await expect(page.getByText("No one pressed 1", { exact: true })).toBeVisible();

  await page.getByRole("navigation", { name: "Sections" }).getByRole("link", { name: "Recipients" }).click();
  await clickButton(page, "More actions for Ana");
  await page.getByRole("menuitem", { name: "Place test call" }).click();
  const result = page.getByRole("region", { name: "Ana, by phone call" });
  await expect(result).toContainText("Calling");
  notices.advanceTest("Ana", "delivered");
  await expect(result).toContainText("Pressed 1. This phone can receive calls.");

  await clickButton(page, "More actions for Ana");
  await page.getByRole("menuitem", { name: "Save as contact" }).click();
  const download = page.waitForEvent("download");
  await clickButton(page, "Save as contact");
  expect(await readFile(await (await download).path(), "utf8")).toContain(
    "ORG:Pipes\\, Taps\\; Co\r\nTEL;TYPE=CELL:+14155550111\r\nTEL;TYPE=CELL:+14155550100\r\n",
  );
});
