/** The search index of settings, by page or tab. */
import type { LinkProps } from "@tanstack/react-router";

type Setting = readonly [anchor: string, label: string, keywords: string];

interface Page {
  to: NonNullable<LinkProps["to"]>;
  adminOnly?: true;
  settings: readonly Setting[];
}

export const SETTINGS: readonly Page[] = [
  { to: "/inbox", settings: [["", "Inbox", "conversations"]] },
  {
    to: "/reports",
    settings: [
      ["leads", "Leads", "outcomes booked lost undecided gone quiet quotes"],
      ["", "Response times", "statistics analytics numbers ratings results median teammate urgent source"],
    ],
  },
  {
    to: "/notifications",
    settings: [
      ["people", "Recipients", "add a phone number manager owner mobile cell sms text email send test"],
    ],
  },
  {
    to: "/notifications/rules",
    settings: [
      ["kinds", "Notification types", "rules reminders new chat waiting"],
      ["urgent-words", "Urgent keywords", "emergency words"],
      ["quiet-hours", "Quiet hours", "night sleep do not disturb mute"],
      ["preview", "Text preview", "sms wording template"],
    ],
  },
  {
    to: "/notifications/routing",
    settings: [
      ["turns", "On-call rotation", "routing oncall schedule shifts time off vacation"],
      ["emergency", "Escalation", "routing urgent emergency phone calls wake escalate"],
      ["groups", "Groups", "routing departments teams by page keywords"],
      ["desks", "Auto-assignment", "routing assign distribute round robin"],
      ["rehearsal", "Routing preview", "who is notified test simulate"],
    ],
  },
  {
    to: "/notifications/calls",
    settings: [["calls", "Incoming calls", "missed voicemail forward ring"]],
  },
  {
    to: "/notifications/log",
    settings: [["", "Delivery log", "twilio sms texts sent delivered failed errors history"]],
  },
  {
    to: "/notifications/usage",
    settings: [["", "Daily limits and costs", "twilio usage billing price spend budget cap segments"]],
  },
  {
    to: "/business",
    settings: [
      ["business", "Business name", "company country time zone timezone"],
      ["business", "Emergency phone number", "call"],
      ["week", "Business hours", "office opening working always open closed holidays"],
    ],
  },
  {
    to: "/widget",
    settings: [
      [
        "install",
        "Installation",
        "widget embed code snippet script WordPress Wix Squarespace Shopify Tag Manager",
      ],
      ["look", "Appearance", "widget color position corner greeting button label branding"],
      ["beginning", "Pre-chat form", "widget ask name first"],
      ["files", "Attachments", "widget photos pictures videos files PDF upload voice messages"],
      ["hidden-pages", "Hidden pages", "widget hide button"],
      ["websites", "Allowed websites", "widget domains origins"],
      ["link", "Chat link and QR code", "page address"],
    ],
  },
  {
    to: "/widget/ratings",
    adminOnly: true,
    settings: [["", "Ratings and transcripts", "csat satisfaction survey reviews copy email"]],
  },
  { to: "/replies", settings: [["", "Quick replies", "canned responses saved reply macros templates"]] },
  {
    to: "/replies/auto",
    settings: [
      ["", "Auto-replies", "automatic auto-reply after-hours out of office away closed message safety"],
    ],
  },
  {
    to: "/replies/offline",
    settings: [["", "Offline replies", "texts to customers sms consent terms privacy email"]],
  },
  { to: "/replies/blocked", settings: [["", "Blocked numbers", "spam unblock"]] },
  {
    to: "/team",
    settings: [
      ["people", "Members and roles", "invite add teammates users agents administrators remove disable"],
    ],
  },
  {
    to: "/twilio-and-email",
    settings: [
      ["twilio", "Twilio account", "connect credentials SID"],
      ["email", "Email account", "connect SMTP Gmail"],
    ],
  },
  {
    to: "/integrations",
    settings: [
      ["contact-forms", "Contact forms", "leads WordPress Elementor"],
      ["webhooks", "Webhooks", "Zapier Slack"],
      ["tokens", "API tokens", "keys access docs reference"],
      ["known-customers", "Identity verification", "verified customers secret"],
      ["export", "Export data", "download CSV Excel"],
    ],
  },
  {
    to: "/health",
    settings: [
      [
        "",
        "Twilio and system status",
        "sms account diagnostics doctor failed events registration 10DLC uptime monitor heartbeat backup",
      ],
      ["retention", "Data retention", "keep delete old chats history"],
    ],
  },
  {
    to: "/profile",
    settings: [
      ["logging-in", "Password and two-factor authentication", "2fa security authenticator passkeys log in"],
      ["browser", "Sound and dark mode", "theme light appearance keyboard shortcuts"],
    ],
  },
  {
    to: "/phone",
    settings: [
      ["alerts", "Push notifications", "mobile app install alerts devices"],
      ["alone", "My quiet hours", "away do not disturb"],
    ],
  },
];
