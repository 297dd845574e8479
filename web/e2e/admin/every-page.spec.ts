/** Checks that apply to every page except Live Chat, which has its own tests. */
import type { Page } from "@playwright/test";
import { ago, type FakeDb } from "../fake/admin/db.ts";
import { integrationsOf } from "../fake/admin/integrations.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { onCallOf } from "../fake/admin/on-call.ts";
import { healthItem, makeInstallation, type Organization, orgOf } from "../fake/admin/organization-state.ts";
import { pushStateOf } from "../fake/admin/push.ts";
import { reportOf } from "../fake/admin/reports.ts";
import { previewOf, previewStep, routingOf } from "../fake/admin/routing.ts";
import { XSS_PAYLOADS } from "../xss-payloads.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere, expectNoXss } from "./page-helpers.ts";

interface PageCase {
  path: string;
  /** The URL fragment, without `#`. */
  fragment?: (org: Organization) => string | undefined;
  /** Puts XSS payloads in every user-editable field. */
  seed: (org: Organization, db: FakeDb) => unknown;
  /** Text expected after seeding, by selector. */
  expectedTexts?: Record<string, readonly string[]>;
  /** Field values expected after seeding, by label. */
  expectedValues?: Record<string, string>;
  /** Run in order. After each step, the test waits for the `until` text and runs axe. */
  steps?: { run: (page: Page) => Promise<unknown>; until: string }[];
  agent?: {
    sees: string[];
    noButton?: RegExp;
    locked?: (string | RegExp)[];
  };
  /** A field that the save bar saves, and the confirmation to expect. */
  edit?: { label: string; confirmation: RegExp; stored: (org: Organization) => string | null | undefined };
}

const [SCRIPT, IMAGE, SVG, , ADDRESS] = XSS_PAYLOADS;
const WEEK_MIN = 7 * 24 * 60;
const ADMIN_BUTTONS = /^(Add(?! time off)|Save$|Send|More actions for (?!.*Whitfield)|Move|Resume texts)/;
const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).click();
const addRecipients = (db: FakeDb) =>
  XSS_PAYLOADS.map((name, index) => noticesOf(db).addRecipient(name, `+1415555010${index}`));
const addRatedChats = (db: FakeDb) =>
  [SCRIPT, IMAGE, ADDRESS].map((text) =>
    db.startChat(text, text, { page_url: text, rating: { rating: "bad", words: SVG, at: ago(0) } }),
  );

const PAGES: PageCase[] = [
  {
    path: "/reports",
    seed: (_, db) => {
      addRatedChats(db);
      reportOf(db).pages = [SCRIPT, IMAGE, ADDRESS].map((page) => ({ page, chats: 1 }));
      reportOf(db).ratings.bad = 3;
    },
    expectedTexts: { "#pages bdi": [SCRIPT, IMAGE, ADDRESS] },
    steps: [{ run: (page) => page.getByText("3 rated not helpful").click(), until: SVG }],
  },
  {
    path: "/notifications",
    seed: (_, db) => {
      noticesOf(db).seed();
      addRecipients(db);
    },
    expectedTexts: { "[aria-label=Recipients] bdi": XSS_PAYLOADS },
    steps: [
      {
        run: async (page) => {
          await press(page, /More actions for <script>/);
          await page.getByRole("menuitem", { name: "Remove" }).click();
        },
        until: `Remove ${SCRIPT}`,
      },
    ],
    agent: { sees: ["Luis Ortega"], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/rules",
    seed: (org, db) => {
      noticesOf(db).seed();
      addRecipients(db);
      const weekly = { monday: [{ from: "22:00", to: "07:00" }] };
      org.settings.quiet_hours = { time_zone: "America/New_York", weekly };
    },
    steps: [
      {
        run: async (page) => {
          await page.getByText("burst pipe, flooding").click();
          await page.getByText("Edit sample message").click();
          await page.getByRole("switch", { name: "New chat" }).click();
        },
        until: "Unsaved changes",
      },
    ],
    agent: { sees: ["Only administrators can edit these settings."], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/usage",
    seed: (_, db) => noticesOf(db).seed(),
    steps: [{ run: (page) => page.getByLabel("Team texts per day").fill("9"), until: "Unsaved changes" }],
    agent: { sees: ["Team texts per day"], noButton: ADMIN_BUTTONS, locked: ["Team texts per day"] },
  },
  {
    path: "/notifications/log",
    seed: (_, db) =>
      addRecipients(db)
        .slice(0, 3)
        .map((recipient) =>
          noticesOf(db).addDelivery("new_chat", recipient, 1, { customer: recipient.name }),
        ),
    expectedTexts: { "[aria-label=Texts] *": [SCRIPT, IMAGE, SVG] },
    agent: { sees: ["Luis Ortega"], noButton: ADMIN_BUTTONS },
  },
  {
    path: "/notifications/routing",
    seed: (_, db) => {
      const people = addRecipients(db);
      const members = people.map(({ id }) => id);
      const group_id = crypto.randomUUID();
      const turns = { every: "week", since: "2026-12-21", at: "08:00" } as const;
      routingOf(db).routing.groups = [
        { id: group_id, name: SCRIPT, members, turns },
        { id: crypto.randomUUID(), name: IMAGE, members: members.slice(0, 1), words: [SVG] },
      ];
      onCallOf(db).shifts = people.map((recipient, week) => ({
        group_id,
        recipient,
        from: ago(-week * WEEK_MIN),
        until: ago(-(week + 1) * WEEK_MIN),
      }));
      const skipped = people.map((recipient) => ({
        recipient,
        reason: "not_in_turn" as const,
        explanation: SVG,
      }));
      previewOf(db).steps.push(previewStep(3, {}, skipped));
      previewOf(db).group = SCRIPT;
    },
    expectedTexts: { "#rehearsal bdi": XSS_PAYLOADS, "#turns li bdi": XSS_PAYLOADS },
    steps: [{ run: (page) => page.getByText("Groups: 2").click(), until: "Remove group" }],
    agent: {
      sees: ["Only administrators can edit these settings.", "Text to Dana Whitfield"],
      noButton: /^(?!Add time off)./,
      locked: [/^Call$/],
    },
  },
  {
    path: "/replies",
    seed: (_, db) => {
      db.quickReplies.replies = XSS_PAYLOADS.map((body) => ({
        id: crypto.randomUUID(),
        title: body.slice(0, 40),
        body,
      }));
    },
    expectedTexts: { "li p bdi": XSS_PAYLOADS },
    agent: { sees: ["Only administrators can edit quick replies."], noButton: /./ },
  },
  {
    path: "/replies/auto",
    seed: () => undefined,
    expectedTexts: { "main *": ["After hours"] },
    steps: [
      { run: (page) => press(page, "Edit Urgent chat"), until: "The first sentence is skipped" },
      {
        run: async (page) => {
          await page.getByLabel("English").fill(IMAGE);
          await press(page, "Save");
          await expect(page.getByRole("dialog")).toBeHidden();
        },
        until: IMAGE,
      },
    ],
    agent: { sees: ["After hours"], noButton: /./ },
  },
  {
    path: "/replies/offline",
    seed: (_, db) => noticesOf(db).seed(),
    steps: [
      {
        run: (page) => page.getByText("Terms, privacy, and other countries").click(),
        until: "Privacy policy URL",
      },
    ],
    agent: {
      sees: ["Text unread replies"],
      noButton: ADMIN_BUTTONS,
      locked: ["Other countries", "Terms of service URL"],
    },
  },
  {
    path: "/replies/blocked",
    seed: (_, db) => db.blockedNumbers.set("+14155550199", ago(60)),
    expectedTexts: { "#blocked li": ["0199"] },
    agent: { sees: ["Number to block"] },
  },
  {
    path: "/business",
    seed: (org) => Object.assign(org.settings, { business_name: IMAGE }),
    expectedValues: { "Business name": IMAGE },
    steps: [
      {
        run: async (page) => {
          await page.getByLabel("Tuesday from").fill("18:00");
          await press(page, "Save");
        },
        until: "Tuesday: Opening and closing times are the same.",
      },
      { run: (page) => press(page, "Add holiday"), until: "Start date" },
    ],
    agent: {
      sees: ["Only administrators can edit these settings."],
      locked: ["Monday from", "Emergency phone number"],
    },
    edit: { label: "Business name", confirmation: /^Saved$/, stored: (org) => org.settings.business_name },
  },
  {
    path: "/widget",
    seed: ({ site, installations }) => {
      site.business_name = IMAGE;
      site.widget.greeting = SCRIPT;
      site.widget.label = SVG.slice(0, 40);
      site.widget.hidden_on = [IMAGE];
      installations.push(makeInstallation(ADDRESS, 60 * 24 * 30));
    },
    expectedTexts: { "[data-testid=preview] *": [SCRIPT, SVG.slice(0, 40)], "main *": [ADDRESS] },
    expectedValues: { "Page 1": IMAGE },
    steps: [
      {
        run: (page) => page.getByText("Custom chat button").click(),
        until: "To hide the default chat button",
      },
    ],
    agent: { sees: ["Only administrators can edit these settings."], locked: [/^Hex code$/] },
    edit: { label: "Greeting", confirmation: /^Saved$/, stored: ({ site }) => site.widget.greeting },
  },
  {
    path: "/widget/ratings",
    seed: (_, db) =>
      Object.assign(integrationsOf(db).postChat, { has_mail: true, ask_rating: true, review_url: ADDRESS }),
    expectedValues: { "Review link": ADDRESS },
  },
  {
    path: "/team",
    seed: (org) => {
      org.teammates = XSS_PAYLOADS.map((name) => org.makeMember(name));
      org.teammates.push(org.makeMember("Old Hand", { active: false, last_seen_at: ago(60 * 24 * 90) }));
      org.invite({ name: IMAGE, email: ADDRESS, role: "agent" });
    },
    expectedTexts: { "li bdi": XSS_PAYLOADS },
    steps: [{ run: (page) => press(page, "Add teammate"), until: "Cancel" }],
    agent: { sees: ["Luis Ortega"], noButton: /Invite|Manage/ },
  },
  { path: "/integrations", seed: () => undefined, expectedTexts: { h1: ["Integrations"] } },
  {
    path: "/health",
    seed: (org) => {
      org.addDeadLetter("new_chat", SCRIPT);
      org.healthItems[1] = healthItem({
        part: "broker",
        status: "alarm",
        title: "It does not answer.",
        remedy: null,
      });
      org.healthItems[2] = healthItem({
        part: "sms",
        status: "warning",
        title: "A dry run.",
        remedy: "Add the credentials.",
      });
    },
    steps: [
      { run: (page) => page.getByText("Technical details").click(), until: SCRIPT },
      { run: (page) => press(page, "Run diagnostics"), until: "Found issues in 1 of 3 checks." },
    ],
    agent: { sees: ["Everything is working"], noButton: /diagnostics/ },
  },
  {
    path: "/audit",
    seed: (org) => {
      for (const text of XSS_PAYLOADS) {
        org.addAuditEntry(
          "recipient.update",
          { name: { from: text, to: text } },
          { actor: text, target: text },
        );
      }
      org.addAuditEntry(SCRIPT, { [IMAGE]: SVG });
    },
    expectedTexts: { bdi: XSS_PAYLOADS },
  },
  {
    path: "/profile",
    seed: ({ passkeys }) =>
      passkeys.push({ id: "1", credential: "AQID", name: SCRIPT, created_at: ago(60), last_used_at: null }),
    expectedTexts: { "main *": [SCRIPT] },
    steps: [
      { run: (page) => press(page, "Set up"), until: "Can't scan the code?" },
      {
        run: async (page) => {
          await page.getByLabel("Enter the code").fill("123456");
          await page.keyboard.press("Enter");
        },
        until: "You won't see these codes again",
      },
    ],
  },
  {
    path: "/phone",
    seed: (_, db) => {
      addRecipients(db);
      for (const name of XSS_PAYLOADS) {
        pushStateOf(db).addDevice(name, { failing_since: ago(3_000) });
      }
    },
    expectedTexts: { "#devices bdi": XSS_PAYLOADS, "[aria-label='Unlinked numbers'] bdi": XSS_PAYLOADS },
    steps: [
      { run: (page) => page.getByText("Web app limitations").click(), until: "Not supported on iPhone" },
    ],
    agent: { sees: ["Ask an administrator to link your number."], noButton: /Link to me/ },
  },
  {
    path: "/invite",
    fragment: ({ invitations }) => invitations[0]?.token,
    seed: (org) => {
      org.site.business_name = IMAGE;
      org.invite({ name: SCRIPT, email: "sam@harbor.example", role: "agent" });
    },
    expectedTexts: { h1: [`Join ${IMAGE}`] },
    expectedValues: { "Your name": SCRIPT },
  },
];

for (const {
  path,
  fragment,
  seed,
  expectedTexts = {},
  expectedValues = {},
  steps = [],
  agent,
  edit,
} of PAGES) {
  test(`${path}: renders user content as plain text and passes axe`, async ({ page, server, db }) => {
    test.slow();
    seed(orgOf(db), db);
    await page.goto(`${server.url}${path}${fragment ? `#${fragment(orgOf(db))}` : ""}`);
    await expect(page.locator("h1").first()).toBeAttached();
    for (const [selector, texts] of Object.entries(expectedTexts)) {
      for (const text of texts) {
        await expect(page.locator(selector).filter({ hasText: text }).first()).toBeVisible();
      }
    }
    for (const [label, value] of Object.entries(expectedValues)) {
      await expect(page.getByLabel(label, { exact: true })).toHaveValue(value);
    }
    await expectAccessibleEverywhere(page);
    for (const { run, until } of steps) {
      await run(page);
      await expect(page.getByText(until).filter({ visible: true }).first()).toBeVisible();
      await expectAccessibleEverywhere(page);
    }
    await expectNoXss(page);
  });

  if (agent) {
    test(`${path}: is read-only for agents`, async ({ page, server, db }) => {
      test.slow();
      noticesOf(db).seed();
      db.me = { ...db.me, role: "agent" };
      const forbiddenUrls: string[] = [];
      page.on("response", (response) => response.status() === 403 && forbiddenUrls.push(response.url()));
      await page.goto(`${server.url}${path}`);
      const main = page.getByRole("main");
      for (const text of agent.sees) {
        await expect(main).toContainText(text);
      }
      for (const label of agent.locked ?? []) {
        await expect(main.getByLabel(label).first()).not.toBeEditable();
      }
      await expect(main.getByRole("switch", { disabled: false })).toHaveCount(0);
      if (agent.noButton) {
        await expect(main.getByRole("button", { name: agent.noButton })).toHaveCount(0);
      }
      await expect(
        page.getByRole("link", { name: /^(Audit log|Integrations|Ratings and transcripts)$/ }),
      ).toHaveCount(0);
      await expectAccessibleEverywhere(page);
      expect(forbiddenUrls).toEqual([]);
    });
  }

  if (edit) {
    for (const how of ["further", "back to its saved value"]) {
      test(`${path}: keeps a field edited ${how} during a save`, async ({ page, server, db }) => {
        const stored = () => edit.stored(orgOf(db)) ?? "";
        const editedValue = how === "further" ? "Harbor & Sons" : stored();
        await page.goto(`${server.url}${path}`);
        const field = page.getByLabel(edit.label, { exact: true });
        await field.fill("Harbor");
        const release = server.hold();
        await press(page, "Save");
        await field.fill(editedValue);
        release();
        await expect(page.getByText(edit.confirmation)).toBeVisible();
        expect(stored()).toBe("Harbor");
        await expect(field).toHaveValue(editedValue);
        await press(page, "Save");
        await expect.poll(stored).toBe(editedValue);
      });
    }
  }
}
