/** Formats health checks for display, separating out the details meant for server administrators. */
import type { HealthItem } from "../../api/types.ts";
import { locale } from "../../ui/locale.ts";

type Severity = "good" | "warning" | "bad";

const SEVERITIES: Readonly<Record<string, Severity>> = {
  ok: "good",
  warning: "warning",
  alarm: "bad",
  failed: "bad",
};

/** Unknown statuses count as warnings. */
export function toSeverity(status: string): Severity {
  return SEVERITIES[status] ?? "warning";
}

const COMPONENT_NAMES: Readonly<Record<string, string>> = {
  database: "Database",
  disk: "Disk space",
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
  registration: "Carrier registration",
  twilio_numbers: "Twilio numbers",
  twilio_sender: "Sending number",
  mail: "Email",
  mails: "Email",
  mail_server: "Email server",
  times_in_texts: "Time zone",
  customers_who_have_left: "Offline replies",
};

/** The display name of a health component or doctor check. */
export function componentName(component: string): string {
  const name =
    COMPONENT_NAMES[component.toLowerCase().replaceAll(" ", "_")] ?? component.replaceAll("_", " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

const SUMMARIES: Readonly<Record<Severity, string>> = {
  good: "Everything is working.",
  warning: "Deskbell is running, but something needs attention.",
  bad: "Something isn't working.",
};

/** Summarizes overall health using the worst status. */
export function summarizeHealth(items: readonly HealthItem[]): { severity: Severity; text: string } {
  const severities = items.map(({ status }) => toSeverity(status));
  const worst = severities.includes("bad") ? "bad" : severities.includes("warning") ? "warning" : "good";
  return { severity: worst, text: SUMMARIES[worst] };
}

export interface Finding {
  name: string;
  severity: Severity;
  title: string;
  remedy: string;
  /** Details for the server administrator. */
  technical: string;
  /** The page where an administrator can fix the issue. */
  page?: "/integrations";
}

/** Matches setting names, commands, documentation files, and server software. */
const TECHNICAL =
  /[A-Z]+_+[A-Z]|`|\.md\b|\b(sms-notifier|chat-api|admin-api|RabbitMQ|broker|PostgreSQL|SQLite|NTP|CDN|POST)\b/;

/** Splits at the first technical sentence. */
function splitTechnical(text: string): readonly [plain: string, technical: string] {
  const sentences = text.split(/(?<=\.) /);
  const first = sentences.findIndex((sentence) => TECHNICAL.test(sentence));
  return first < 0 ? [text, ""] : [sentences.slice(0, first).join(" "), sentences.slice(first).join(" ")];
}

export function asSentence(text: string): string {
  const start = /^[a-z]+-/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(start) ? start : `${start}.`;
}

interface CheckResult {
  status: string;
  title: string;
  remedy?: string | null | undefined;
}

export function toFinding(component: string, result: CheckResult): Finding {
  const severity = toSeverity(result.status);
  const [title, cause] = splitTechnical(asSentence(result.title));
  const [remedy, steps] = splitTechnical(result.remedy ?? "");
  return {
    name: componentName(component),
    severity,
    title: title || (severity === "good" ? "Working normally." : "There's a problem on the server."),
    remedy: remedy || (steps && "Contact your server administrator."),
    technical: `${cause} ${steps}`.trim(),
    ...(component.toLowerCase() === "connections" && { page: "/integrations" as const }),
  };
}

/** Returns errors, then warnings. */
export function sortedIssues(findings: readonly Finding[]): readonly Finding[] {
  return ["bad", "warning"].flatMap((level) => findings.filter(({ severity }) => severity === level));
}

/** "1.2 kB". */
export function formatBytes(bytes: number): string {
  const number = (bytes < 1_000 ? bytes : bytes / 1_000).toLocaleString(locale(), {
    maximumFractionDigits: 1,
  });
  return `${number} ${bytes < 1_000 ? "bytes" : "kB"}`;
}
