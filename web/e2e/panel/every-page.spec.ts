/** Checks that apply to every page except Live Chat, which has its own tests. */
import type { Page } from "@playwright/test";
import { alertsOf } from "../fake/admin/alerts.ts";
import { connectionsOf } from "../fake/admin/connections.ts";
import { ago, type Desk } from "../fake/admin/desk.ts";
import { noticesOf } from "../fake/admin/notices.ts";
import { installation, type Office, officeOf } from "../fake/admin/office.ts";
import { routingOf } from "../fake/admin/routing.ts";
import { PAYLOADS } from "../payloads.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere, expectUnharmed } from "./office.ts";

interface Row {
  path: string;
  /** The URL fragment, without `#`. */
  secret?: (office: Office) => string | undefined;
  /** Puts XSS payloads in every user-editable field. */
  fill: (office: Office, desk: Desk) => unknown;
  /** Text expected after seeding, by selector. */
  shows?: Record<string, readonly string[]>;
  /** Field values expected after seeding, by label. */
  holds?: Record<string, string>;
  /** Run in order. After each step, the test waits for the `until` text and runs axe. */
  steps?: { take: (page: Page) => Promise<unknown>; until: string }[];
  agent?: {
    reads: string[];
    noButton?: RegExp;
    locked?: (string | RegExp)[];
  };
  /** A field that the save bar saves, and the confirmation to expect. */
  edit?: { label: string; says: RegExp; stored: (office: Office) => string | null | undefined };
}

const [SCRIPT, IMAGE, SVG, , ADDRESS] = PAYLOADS;
const ADMIN_BUTTONS = /^(Add(?! time off)|Save$|Send|More actions for (?!.*Whitfield)|Move|Resume texts)/;
const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).click();
const recipients = (desk: Desk) =>
  PAYLOADS.map((name, index) => noticesOf(desk).recipient(name, `+1415555010${index}`));
const ratedChats = (desk: Desk) =>
  [SCRIPT, IMAGE, ADDRESS].map((text) =>
    desk.begins(text, text, { page_url: text, rating: { rating: "bad", words: SVG, at: ago(0) } }),
  );

const PAGES: Row[] = [
  {
    path: "/reports",
    fill: (_, desk) => ratedChats(desk),
    shows: { "#pages bdi": [SCRIPT, IMAGE, ADDRESS] },
    steps: [{ take: (page) => page.getByText("3 rated not helpful").click(), until: SVG }],
  },
  {
    path: "/notifications",
    fill: (_, desk) => {
      noticesOf(desk).fill();
      recipients(desk);
    },
    shows: { "[aria-label=Recipients] bdi": PAYLOADS },
    steps: [
      {
        take: async (page) => {
          await press(page, /More actions for <script>/);
          await page.getByRole("menuitem", { name: "Remove" }).click();
        },
        until: `Remove ${SCRIPT}`,
      },
    ],
    agent: { reads: ["Luis Ortega"], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/rules",
    fill: (office, desk) => {
      noticesOf(desk).fill();
      recipients(desk);
      const weekly = { monday: [{ from: "22:00", to: "07:00" }] };
      office.settings.quiet_hours = { time_zone: "America/New_York", weekly };
    },
    steps: [
      {
        take: async (page) => {
          await page.getByText("burst pipe, flooding").click();
          await page.getByText("Edit sample message").click();
          await page.getByRole("switch", { name: "New chat" }).click();
        },
        until: "Unsaved changes",
      },
    ],
    agent: { reads: ["Only administrators can edit these settings."], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/usage",
    fill: (_, desk) => noticesOf(desk).fill(),
    steps: [{ take: (page) => page.getByLabel("Team texts per day").fill("9"), until: "Unsaved changes" }],
    agent: { reads: ["Team texts per day"], noButton: ADMIN_BUTTONS, locked: ["Team texts per day"] },
  },
  {
    path: "/notifications/log",
    fill: (_, desk) =>
      recipients(desk)
        .slice(0, 3)
        .map((one) => noticesOf(desk).text("new_chat", one, 1, { customer: one.name })),
    shows: { "[aria-label=Texts] *": [SCRIPT, IMAGE, SVG] },
    agent: { reads: ["Luis Ortega"], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/routing",
    fill: (_, desk) => {
      const members = recipients(desk).map(({ id }) => id);
      const turns = { every: "week", since: "2026-12-21", at: "08:00" } as const;
      routingOf(desk).routing.groups = [
        { id: crypto.randomUUID(), name: SCRIPT, members, turns },
        { id: crypto.randomUUID(), name: IMAGE, members: members.slice(0, 1), words: [SVG] },
      ];
    },
    shows: { "#rehearsal bdi": PAYLOADS, "#turns li bdi": PAYLOADS },
    steps: [{ take: (page) => page.getByText("Groups: 2").click(), until: "Remove group" }],
    agent: {
      reads: ["Only administrators can edit these settings.", "Text to Dana Whitfield"],
      noButton: /^(?!Add time off)./,
      locked: [/^Call$/],
    },
  },
  {
    path: "/replies",
    fill: (_, desk) => {
      desk.quickReplies.replies = PAYLOADS.map((body) => ({
        id: crypto.randomUUID(),
        title: body.slice(0, 40),
        body,
      }));
    },
    shows: { "li p bdi": PAYLOADS },
    agent: { reads: ["Only administrators can edit quick replies."], noButton: /./ },
  },
  {
    path: "/replies/auto",
    fill: () => undefined,
    shows: { "main *": ["After hours"] },
    steps: [
      { take: (page) => press(page, "Edit Urgent chat"), until: "The first sentence is skipped" },
      {
        take: async (page) => {
          await page.getByLabel("English").fill(IMAGE);
          await press(page, "Save");
          await expect(page.getByRole("dialog")).toBeHidden();
        },
        until: IMAGE,
      },
    ],
    agent: { reads: ["After hours"], noButton: /./ },
  },
  {
    path: "/replies/offline",
    fill: (_, desk) => noticesOf(desk).fill(),
    steps: [
      {
        take: (page) => page.getByText("Terms, privacy, and other countries").click(),
        until: "Privacy policy URL",
      },
    ],
    agent: {
      reads: ["Text unread replies"],
      noButton: ADMIN_BUTTONS,
      locked: ["Other countries", "Terms of service URL"],
    },
  },
  {
    path: "/replies/blocked",
    fill: (_, desk) => desk.blockedNumbers.set("+14155550199", ago(60)),
    shows: { "#blocked li": ["0199"] },
    agent: { reads: ["Number to block"] },
  },
  {
    path: "/business",
    fill: (office) => Object.assign(office.settings, { business_name: IMAGE }),
    holds: { "Business name": IMAGE },
    steps: [
      {
        take: async (page) => {
          await page.getByLabel("Tuesday from").fill("18:00");
          await press(page, "Save");
        },
        until: "Tuesday: Opening and closing times are the same.",
      },
      { take: (page) => press(page, "Add holiday"), until: "Start date" },
    ],
    agent: {
      reads: ["Only administrators can edit these settings."],
      locked: ["Monday from", "Emergency phone number"],
    },
    edit: { label: "Business name", says: /^Saved$/, stored: (office) => office.settings.business_name },
  },
  {
    path: "/widget",
    fill: ({ site, installations }) => {
      site.business_name = IMAGE;
      site.widget.greeting = SCRIPT;
      site.widget.label = SVG.slice(0, 40);
      site.widget.hidden_on = [IMAGE];
      installations.push(installation(ADDRESS, 60 * 24 * 30));
    },
    shows: { "[data-testid=preview] *": [SCRIPT, SVG.slice(0, 40)], "main *": [ADDRESS] },
    holds: { "Page 1": IMAGE },
    steps: [
      {
        take: (page) => page.getByText("Custom chat button").click(),
        until: "To hide the default chat button",
      },
    ],
    agent: { reads: ["Only administrators can edit these settings."], locked: [/^Hex code$/] },
    edit: { label: "Greeting", says: /^Saved$/, stored: ({ site }) => site.widget.greeting },
  },
  {
    path: "/widget/ratings",
    fill: (_, desk) =>
      Object.assign(connectionsOf(desk).afterChat, { has_mail: true, ask_rating: true, review_url: ADDRESS }),
    holds: { "Review link": ADDRESS },
  },
  {
    path: "/team",
    fill: (office) => {
      office.others = PAYLOADS.map((name) => office.member(name));
      office.others.push(office.member("Old Hand", { active: false, last_seen_at: ago(60 * 24 * 90) }));
      office.invite({ name: IMAGE, email: ADDRESS, role: "agent" });
    },
    shows: { "li bdi": PAYLOADS },
    steps: [{ take: (page) => press(page, "Invite"), until: "Cancel" }],
    agent: { reads: ["Luis Ortega"], noButton: /Invite|Manage/ },
  },
  { path: "/integrations", fill: () => undefined, shows: { h1: ["Integrations"] } },
  {
    path: "/health",
    fill: (office) => {
      office.setAside("new_chat", SCRIPT);
      office.words[1] = { part: "broker", status: "alarm", title: "It does not answer.", remedy: null };
      office.words[2] = {
        part: "sms",
        status: "warning",
        title: "A dry run.",
        remedy: "Add the credentials.",
      };
    },
    steps: [
      { take: (page) => page.getByText("For your server administrator").click(), until: SCRIPT },
      { take: (page) => press(page, "Run diagnostics"), until: "Found issues in 1 of 3 checks." },
    ],
    agent: { reads: ["Everything is working"], noButton: /diagnostics/ },
  },
  {
    path: "/audit",
    fill: (office) => {
      for (const text of PAYLOADS)
        office.noted("recipient.update", { name: { from: text, to: text } }, { actor: text, target: text });
      office.noted(SCRIPT, { [IMAGE]: SVG });
    },
    shows: { bdi: PAYLOADS },
  },
  {
    path: "/profile",
    fill: ({ passkeys }) =>
      passkeys.push({ id: "1", credential: "AQID", name: SCRIPT, created_at: ago(60), last_used_at: null }),
    shows: { "main *": [SCRIPT] },
    steps: [
      { take: (page) => press(page, "Set up"), until: "Can't scan the code?" },
      {
        take: async (page) => {
          await page.getByLabel("Enter the code").fill("123456");
          await page.keyboard.press("Enter");
        },
        until: "You won't see these codes again",
      },
    ],
  },
  {
    path: "/phone",
    fill: (_, desk) => {
      recipients(desk);
      for (const name of PAYLOADS) alertsOf(desk).device(name, { failing_since: ago(3_000) });
    },
    shows: { "#devices bdi": PAYLOADS, "[aria-label='Unlinked numbers'] bdi": PAYLOADS },
    steps: [
      { take: (page) => page.getByText("Web app limitations").click(), until: "Not supported on iPhone" },
    ],
    agent: { reads: ["Ask an administrator to link your number."], noButton: /Link to me/ },
  },
  {
    path: "/invite",
    secret: ({ invitations }) => invitations[0]?.token,
    fill: (office) => {
      office.site.business_name = IMAGE;
      office.invite({ name: SCRIPT, email: "sam@harbor.example", role: "agent" });
    },
    shows: { h1: [`Join ${IMAGE}`] },
    holds: { "Your name": SCRIPT },
  },
];

for (const { path, secret, fill, shows = {}, holds = {}, steps = [], agent, edit } of PAGES) {
  test(`${path}: renders user content as plain text and passes axe`, async ({ page, server, desk }) => {
    test.slow();
    fill(officeOf(desk), desk);
    await page.goto(`${server.url}${path}${secret ? `#${secret(officeOf(desk))}` : ""}`);
    await expect(page.locator("h1").first()).toBeAttached();
    for (const [selector, texts] of Object.entries(shows))
      for (const text of texts)
        await expect(page.locator(selector).filter({ hasText: text }).first()).toBeVisible();
    for (const [label, value] of Object.entries(holds))
      await expect(page.getByLabel(label, { exact: true })).toHaveValue(value);
    await expectAccessibleEverywhere(page);
    for (const { take, until } of steps) {
      await take(page);
      await expect(page.getByText(until).filter({ visible: true }).first()).toBeVisible();
      await expectAccessibleEverywhere(page);
    }
    await expectUnharmed(page);
  });

  if (agent)
    test(`${path}: is read-only for agents`, async ({ page, server, desk }) => {
      test.slow();
      noticesOf(desk).fill();
      desk.me = { ...desk.me, role: "agent" };
      const refused: string[] = [];
      page.on("response", (answer) => answer.status() === 403 && refused.push(answer.url()));
      await page.goto(`${server.url}${path}`);
      const main = page.getByRole("main");
      for (const text of agent.reads) await expect(main).toContainText(text);
      for (const label of agent.locked ?? []) await expect(main.getByLabel(label).first()).not.toBeEditable();
      await expect(main.getByRole("switch", { disabled: false })).toHaveCount(0);
      if (agent.noButton) await expect(main.getByRole("button", { name: agent.noButton })).toHaveCount(0);
      await expect(
        page.getByRole("link", { name: /^(Audit log|Integrations|Ratings and transcripts)$/ }),
      ).toHaveCount(0);
      await expectAccessibleEverywhere(page);
      expect(refused).toEqual([]);
    });

  if (edit)
    for (const how of ["further", "back to what it was"])
      test(`${path}: keeps a field edited ${how} during a save`, async ({ page, server, desk }) => {
        const stored = () => edit.stored(officeOf(desk)) ?? "";
        const meanwhile = how === "further" ? "Harbor & Sons" : stored();
        await page.goto(`${server.url}${path}`);
        const field = page.getByLabel(edit.label, { exact: true });
        await field.fill("Harbor");
        const open = server.hold();
        await press(page, "Save");
        await field.fill(meanwhile);
        open();
        await expect(page.getByText(edit.says)).toBeVisible();
        expect(stored()).toBe("Harbor");
        await expect(field).toHaveValue(meanwhile);
        await press(page, "Save");
        await expect.poll(stored).toBe(meanwhile);
      });
}
