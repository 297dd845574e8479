/** How good things are, what the parts are called, and which words are for whoever runs the server. */
import type { HealthItem } from "../../api/types.ts";
import { locale } from "../../ui/locale.ts";

export type Standing = "good" | "warning" | "bad";

const STANDINGS: Readonly<Record<string, Standing>> = {
  ok: "good",
  warning: "warning",
  alarm: "bad",
  failed: "bad",
};

/** Whatever is not known to be good is looked at. */
export function standingOf(status: string): Standing {
  return STANDINGS[status] ?? "warning";
}

const PARTS: Readonly<Record<string, string>> = {
  database: "Database",
  broker: "Message queue",
  sms: "Texts",
  alerts: "Push notifications",
  alerts_in_the_app: "Push notifications",
  chat_numbers: "Per-chat phone numbers",
  notices: "Notification queue",
  files: "Attachments",
  dead_letters: "Failed events",
  settings: "Server settings",
  public_addresses: "Public URLs",
  proxies: "Proxies",
  services: "Services",
  recipients: "Recipients",
  users: "Team",
  connections: "Integrations",
  twilio_callbacks: "Twilio callbacks",
  twilio_sender: "Sending number",
  mail: "Email",
  mails: "Email",
  mail_server: "Email server",
  times_in_texts: "Time zone",
  customers_who_have_left: "Offline replies",
};

/** For a part of Health, and for a check of the doctor. */
export function partName(part: string): string {
  const name = PARTS[part.toLowerCase().replaceAll(" ", "_")] ?? part.replaceAll("_", " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

const SUMMARIES: Readonly<Record<Standing, string>> = {
  good: "Everything is working.",
  warning: "Deskbell is running, but something needs attention.",
  bad: "Something isn't working.",
};

/** All of it in one sentence: as good as the worst part. */
export function summaryOf(words: readonly HealthItem[]): { standing: Standing; text: string } {
  const standings = words.map(({ status }) => standingOf(status));
  const worst = standings.includes("bad") ? "bad" : standings.includes("warning") ? "warning" : "good";
  return { standing: worst, text: SUMMARIES[worst] };
}

export interface Finding {
  name: string;
  standing: Standing;
  title: string;
  remedy: string;
  /** For whoever runs the server. */
  technical: string;
  /** Where an administrator mends it. */
  page?: "/integrations";
}

/** The name of a setting, a command, a file of the documentation, or a program on the server. */
const TECHNICAL =
  /[A-Z]+_+[A-Z]|`|\.md\b|\b(sms-notifier|chat-api|admin-api|RabbitMQ|broker|PostgreSQL|SQLite|NTP|CDN|POST)\b/;

/** Once a text turns technical, the sentences after that belong to it. */
function parted(text: string): readonly [plain: string, technical: string] {
  const sentences = text.split(/(?<=\.) /);
  const first = sentences.findIndex((sentence) => TECHNICAL.test(sentence));
  return first < 0 ? [text, ""] : [sentences.slice(0, first).join(" "), sentences.slice(first).join(" ")];
}

function asSentence(text: string): string {
  const start = /^[a-z]+-/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(start) ? start : `${start}.`;
}

interface Said {
  status: string;
  title: string;
  remedy?: string | null | undefined;
}

export function findingOf(part: string, said: Said): Finding {
  const standing = standingOf(said.status);
  const [title, cause] = parted(asSentence(said.title));
  const [remedy, steps] = parted(said.remedy ?? "");
  return {
    name: partName(part),
    standing,
    title: title || (standing === "good" ? "Working normally." : "There's a problem on the server."),
    remedy: remedy || (steps && "Contact your server administrator."),
    technical: `${cause} ${steps}`.trim(),
    ...(part.toLowerCase() === "connections" && { page: "/integrations" as const }),
  };
}

/** What is not good, the worst first. */
export function troublesIn(findings: readonly Finding[]): readonly Finding[] {
  return ["bad", "warning"].flatMap((how) => findings.filter(({ standing }) => standing === how));
}

/** "1.2 kB". */
export function size(bytes: number): string {
  const number = (bytes < 1_000 ? bytes : bytes / 1_000).toLocaleString(locale(), {
    maximumFractionDigits: 1,
  });
  return `${number} ${bytes < 1_000 ? "bytes" : "kB"}`;
}
