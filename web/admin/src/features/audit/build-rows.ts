/** Converts audit entries to display rows, one per change. */
import type { LinkProps } from "@tanstack/react-router";
import { ACTIONS, type ActionContext } from "./action-labels.ts";
import { BUSINESS_FORMATTERS, notificationFormatters, WIDGET_FORMATTERS } from "./describe-settings.ts";
import { diffFields, parseChange } from "./diff.ts";
import { asRecord, type Fields, formatValue, humanize, lookUp } from "./format-values.ts";
import { type AuditEntry, type NameIndex, resolveActor } from "./resolve-names.ts";
import { phrase, type Sentence, toPlainText } from "./sentence.ts";

/** Category labels by page path. */
export const CATEGORIES = {
  "/inbox": "Live Chat",
  "/notifications": "Mobile Notifications",
  "/business": "Business",
  "/widget": "Chat widget",
  "/replies": "Replies",
  "/team": "Team",
  "/twilio-and-email": "Twilio and email",
  "/integrations": "Integrations",
  "/health": "Health",
} as const;
export type Category = keyof typeof CATEGORIES;
/** A page, or one of its tabs. */
type Path = Extract<LinkProps["to"], `${Category}${string}`>;

export interface AuditRow {
  id: string;
  at: string;
  actor: string;
  description: Sentence;
  category: Category | undefined;
  path: Path | undefined;
  /** The ID of the conversation to link to. */
  chat: string | undefined;
  /** The channel or IP address the action came from. */
  source: string | undefined;
}

/** Keyed by the action's prefix, falling back to the target's prefix. */
const ACTION_PATHS: Readonly<Record<string, Path>> = {
  user: "/team",
  invitation: "/team",
  passkey: "/team",
  conversation: "/inbox",
  site: "/widget",
  auto_answers: "/replies/auto",
  number: "/replies/blocked",
  routing: "/notifications/routing",
  absence: "/notifications/routing",
  quick_replies: "/replies",
  settings: "/notifications/rules",
  recipient: "/notifications",
  recipients: "/notifications",
  notifications: "/notifications",
  delivery: "/notifications/log",
  after_chat: "/widget/ratings",
  twilio: "/twilio-and-email",
  email: "/twilio-and-email",
  export: "/integrations",
  hook: "/integrations",
  outgoing: "/integrations",
  token: "/integrations",
  contact_forms: "/integrations",
  identity: "/integrations",
  dead_letter: "/health",
  heartbeat: "/health",
};

/** Settings that are edited somewhere other than their action's page. */
const SETTING_PATHS: Readonly<Record<string, Path>> = {
  business_name: "/business",
  country: "/business",
  time_zone: "/business",
  opening_hours: "/business",
  emergency_phone: "/business",
  daily_cap_segments: "/notifications/usage",
  price_per_segment: "/notifications/usage",
  currency: "/notifications/usage",
  customer_texts: "/replies/offline",
  require_text_consent: "/replies/offline",
  mail_customers: "/replies/offline",
  acknowledge_texts: "/replies/offline",
};

/** Both entries and rows are newest first. */
export function buildRows(
  entries: readonly AuditEntry[],
  names: NameIndex,
  defaultKeywords?: unknown,
): readonly AuditRow[] {
  const latest = new Map<string, Fields>();
  const rows = entries.toReversed().map((entry) => {
    const key = `${entry.action} ${entry.target}`;
    const previous = latest.get(key);
    latest.set(key, asRecord(entry.detail));
    return buildEntryRows(entry, previous, names, defaultKeywords);
  });
  return rows.toReversed().flat();
}

function buildEntryRows(
  entry: AuditEntry,
  previous: Fields | undefined,
  names: NameIndex,
  defaultKeywords: unknown,
): AuditRow[] {
  const detail = asRecord(entry.detail);
  const addressSource = detail.address ? `From ${formatValue(detail.address)}` : undefined;
  const { actor, source = addressSource } = resolveActor(entry, names);

  const [targetType, id] = entry.target.split(":");
  const defaultPath = lookUp(ACTION_PATHS, entry.action.split(".")[0]) ?? lookUp(ACTION_PATHS, targetType);
  const chat = targetType === "conversation" && typeof entry.customer === "string" ? id : undefined;

  // Deduplicate changes that affect several settings, such as the time zone.
  const unique = new Map(
    describeEntry({ entry, detail, previous, names, actor }, defaultKeywords).map((change) => [
      toPlainText(change.description),
      change,
    ]),
  );

  return [...unique].map(([text, { description, path = defaultPath }]) => ({
    id: `${entry.id} ${text}`,
    at: entry.at,
    actor,
    source,
    chat,
    description,
    path,
    category: (Object.keys(CATEGORIES) as Category[]).find((category) => path?.startsWith(category)),
  }));
}

function describeEntry(
  context: ActionContext,
  defaultKeywords: unknown,
): readonly { description: Sentence; path?: Path | undefined }[] {
  const { entry, detail } = context;
  if (entry.action !== "settings.update" && entry.action !== "site.update") {
    return (lookUp(ACTIONS, entry.action) ?? describeUnknown)(context).map((description) => ({
      description,
      path: changesIncomingCalls(detail) ? "/notifications/calls" : undefined,
    }));
  }

  const describe = diffFields(
    entry.action === "site.update"
      ? WIDGET_FORMATTERS
      : { ...notificationFormatters(defaultKeywords), ...BUSINESS_FORMATTERS },
  );
  const all = Object.entries(detail).flatMap(([name, change]) =>
    describe(parseChange({ [name]: change })).map((description) => ({
      description,
      path: lookUp(SETTING_PATHS, name),
    })),
  );
  return all.length > 0 ? all : [{ description: phrase`saved settings with no changes` }];
}

/** Fallback for actions added by a newer server. */
function describeUnknown({ entry: { action }, detail }: ActionContext): readonly Sentence[] {
  const description = phrase`performed “${humanize(action)}”`;
  return [Object.keys(detail).length > 0 ? phrase`${description}: ${formatValue(detail)}` : description];
}

export interface Filter {
  category: Category | null;
  /** Case-insensitive search terms. */
  text: string;
}

export function matchesFilter(
  { actor, description, source = "", category }: AuditRow,
  filter: Filter,
): boolean {
  if (filter.category && category !== filter.category) {
    return false;
  }
  const rowText = `${actor} ${toPlainText(description)} ${source}`.toLowerCase();
  const terms = filter.text.toLowerCase().split(/\s+/);
  return terms.every((word) => rowText.includes(word));
}

/** Incoming calls are stored with the routing, but have their own tab. */
function changesIncomingCalls(detail: Fields): boolean {
  const { from, to } = parseChange(detail);
  const handling = (routing: unknown) => asRecord(routing).incoming_calls ?? "ring_first";
  return handling(from) !== handling(to);
}
