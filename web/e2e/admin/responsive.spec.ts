/** Checks every page at every width, with sample data, long names, Arabic, and 200% text size. */
import type { Page } from "@playwright/test";
import type { FakeDb } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { requireSetup } from "../fake/admin/setup.ts";
import { expect, test } from "./fixtures.ts";
import { expectValidLayout } from "./layout-checks.ts";
import { seedChats } from "./sample-data.ts";

const SCREENS = [
  ...[320, 360, 768, 1280, 1920].map((width) => ({ width, textPx: 16 })),
  ...[1280, 360].map((width) => ({ width, textPx: 32 })),
];

const LONG_NAME = "Maximiliane-Alexandra von Wolkenstein-Trostburg zu Schwarzenberg";
const LONG_WORD = "Donaudampfschifffahrtsgesellschaftskapitaensmuetzenabzeichen";
const ARABIC_NAME = "عبد الرحمن بن محمد الخطيب";
const ARABIC = "الماء يتسرب من سقف المطبخ، هل يمكن لأحد أن يأتي اليوم؟ رقمي +1 415 555 0188";

test.use({ hasTouch: true, viewport: { width: 360, height: 740 } });

const PAGES: {
  path: string;
  heading: string;
  before?: (db: FakeDb) => unknown;
  open?: (page: Page) => Promise<void>;
}[] = [
  {
    path: "/login",
    heading: "Log in to Deskbell",
    before: (db) => Object.assign(db, { loggedIn: false }),
  },
  { path: "/setup", heading: "Welcome to Deskbell", before: (db) => requireSetup(db, "code") },
  { path: "/setup?step=phone", heading: "Where should we text you?" },
  { path: "/setup?step=twilio", heading: "Connect Twilio" },
  { path: "/setup?step=test", heading: "Test your notifications" },
  { path: "/setup?step=website", heading: "Add chat to your website" },
  { path: "/inbox", heading: "Live Chat" },
  {
    path: "/reports",
    heading: "Reports",
    open: async (page) => {
      await page.getByText("Show as a table").click();
      await page.getByText("More breakdowns").click();
    },
  },
  {
    path: "/reports/chats?from=2020-01-01&to=2099-12-31",
    heading: "All chats",
    open: (page) => expect(page.getByRole("list", { name: "Chats" })).toBeVisible(),
  },
  { path: "/notifications", heading: "Mobile Notifications" },
  {
    path: "/notifications/rules",
    heading: "Mobile Notifications",
    open: (page) => page.getByText("Urgent keywords and text preview").click(),
  },
  { path: "/notifications/routing", heading: "Mobile Notifications" },
  {
    path: "/notifications/log",
    heading: "Mobile Notifications",
    open: (page) =>
      page
        .getByRole("button", { name: /Urgent/ })
        .first()
        .click(),
  },
  { path: "/notifications/calls", heading: "Mobile Notifications" },
  { path: "/notifications/usage", heading: "Mobile Notifications" },
  { path: "/phone", heading: "My notifications" },
  { path: "/business", heading: "Business" },
  {
    path: "/widget",
    heading: "Chat widget",
    open: (page) => page.getByText("Appearance, websites, and QR code").click(),
  },
  { path: "/widget/ratings", heading: "Chat widget" },
  { path: "/replies", heading: "Replies" },
  {
    path: "/replies/auto",
    heading: "Replies",
    open: (page) => expect(page.getByRole("switch", { name: "After hours" })).toBeVisible(),
  },
  { path: "/replies/offline", heading: "Replies" },
  {
    path: "/replies/blocked",
    heading: "Replies",
    before: (db) => db.blockedNumbers.set("+4915123456789012", new Date().toISOString()),
    open: (page) => expect(page.getByRole("button", { name: "Unblock" })).toBeVisible(),
  },
  { path: "/team", heading: "Team" },
  { path: "/twilio-and-email", heading: "Twilio and email" },
  { path: "/integrations", heading: "Integrations" },
  {
    path: "/health",
    heading: "Health",
    open: async (page) => {
      await page.getByRole("button", { name: "Run diagnostics" }).click();
      await expect(page.getByText("Found issues in 1 of 3 checks.")).toBeVisible();
    },
  },
  { path: "/audit", heading: "Audit log" },
  { path: "/profile", heading: "Profile" },
];

for (const { path, heading, before, open } of PAGES) {
  test(`${path} fits`, async ({ page, server, db }) => {
    seedLongContent(db);
    before?.(db);
    await page.goto(`${server.url}${path}`);
    await expect(page.getByRole("heading", { name: heading, level: 1 })).toBeVisible();
    await open?.(page);
    await expectToFit(page);
  });
}

for (const [who, text] of [
  [LONG_NAME, LONG_WORD],
  [ARABIC_NAME, ARABIC],
] as const) {
  test(`chat with ${who} fits`, async ({ page, server, db }) => {
    seedLongContent(db);
    const chat = [...db.conversations.values()].find(({ name }) => name === who);
    await page.goto(`${server.url}/inbox/${chat?.id}`);
    await expect(page.getByRole("log").getByText(text).last()).toBeInViewport();
    await expectToFit(page);
  });
}

test("last message and composer stay visible above the mobile keyboard", async ({ page, server, db }) => {
  seedLongContent(db);
  const chat = [...db.conversations.values()].find(({ name }) => name === ARABIC_NAME);
  await page.setViewportSize({ width: 360, height: 420 });
  await page.goto(`${server.url}/inbox/${chat?.id}`);
  await expect(page.getByRole("log").getByText(ARABIC).last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByLabel("Reply", { exact: true })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("button", { name: "Send", exact: true })).toBeInViewport({ ratio: 1 });
});

async function expectToFit(page: Page): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  for (const { width, textPx } of SCREENS) {
    const isPhone = width < 720;
    await browser.send("Page.setFontSizes", { fontSizes: { standard: textPx } });
    await page.setViewportSize({ width, height: isPhone ? 740 : 900 });
    await expectValidLayout(page, isPhone ? 44 : 24, `${width} px wide, text of ${textPx} px`);
  }
}

/** Seeds the sample data, plus very long and right-to-left values. */
function seedLongContent(db: FakeDb): void {
  seedChats(db);
  for (const [name, body, minutesAgo] of [
    [LONG_NAME, `${LONG_WORD} https://harbor.example/${LONG_WORD}?${LONG_WORD}`, 3],
    [ARABIC_NAME, ARABIC, 2],
  ] as const) {
    const phone = "+49 1512 3456789012345";
    const email = `${LONG_WORD}@example.org`;
    const { id } = db.startChat(name, body, {
      minutesAgo,
      phone,
      email,
      urgent_since: new Date().toISOString(),
    });
    db.addAgentReply(id, body, { ...db.teammate, name });
    db.addVisitorMessage(id, body);
    db.update(id, { urgent_since: new Date().toISOString() });
  }
  const notices = noticesOf(db);
  notices.seed();
  const long = notices.addRecipient(LONG_NAME, "+4915123456789012", {
    types: ["urgent_chat", "unassigned_chat"],
  });
  notices.addDelivery("urgent_chat", long, 1);
  notices.addRecipient(ARABIC_NAME, "+14155550177", { verified: false });
  const org = orgOf(db);
  Object.assign(org.settings, { urgent_words: { en: ["burst pipe", LONG_WORD], ar: ["ماء", "حريق"] } });
  org.teammates.push(org.makeMember(LONG_NAME, { email: `${LONG_WORD}@harbor.example`, role: "admin" }));
  org.teammates.push(org.makeMember(ARABIC_NAME, { active: false }));
  org.invite({ name: LONG_WORD, email: `${LONG_WORD}@harbor.example`, role: "agent" });
  org.site.allowed_origins.push(`https://${LONG_WORD}.example`);
  org.addDeadLetter("conversation.message.urgent_words_were_found", LONG_WORD);
  org.addAuditEntry(
    "recipient.update",
    { name: { from: LONG_NAME, to: LONG_WORD } },
    { minutesAgo: 1, actor: LONG_WORD },
  );
  org.addAuditEntry("settings.update", { daily_cap_segments: { from: 100, to: 200 } }, { minutesAgo: 3 });
  db.quickReplies.replies.push({ id: db.me.id, title: LONG_WORD, body: `${LONG_WORD} ${ARABIC}` });
}
