/** Labels for report metrics and their chat lists. */

import { pageName, safeHttpUrl } from "@deskbell/core/conversations/strings.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import type { ChatSource, DateRange, FunnelStep, ReportChatsFilter, WaitBucket } from "./types.ts";

/** `chats` follows "Chats" in a heading. */
export const WAIT_LABELS: Record<WaitBucket, { label: string; chats: string }> = {
  minute: { label: "Up to 1 min", chats: "with a reply within 1 minute" },
  five_minutes: { label: "1 to 5 min", chats: "with a reply in 1 to 5 minutes" },
  quarter_hour: { label: "5 to 15 min", chats: "with a reply in 5 to 15 minutes" },
  hour: { label: "15 to 60 min", chats: "with a reply in 15 to 60 minutes" },
  day: { label: "1 to 24 hours", chats: "with a reply in 1 to 24 hours" },
  longer: { label: "Over 24 hours", chats: "with a reply after more than 24 hours" },
  never: { label: "No reply", chats: "with no reply after an hour" },
  still: { label: "No reply", chats: "from the last hour with no reply" },
};

export const FAST_WAITS = "minute,five_minutes";
export const NO_REPLY = "never,still";

export const SOURCE_LABELS: Record<ChatSource, { label: string; chats: string }> = {
  website: { label: "Website", chats: "from your website" },
  text: { label: "Text", chats: "started by text" },
  call: { label: "Missed call", chats: "started by a missed call" },
  form: { label: "Contact form", chats: "from a contact form" },
  staff: { label: "Started by your team", chats: "started by your team" },
};

export const FUNNEL_LABELS: Record<FunnelStep, { label: string; reached: string; stopped: string }> = {
  written: { label: "Chats", reached: "", stopped: "with no text sent" },
  sent: {
    label: "Texted",
    reached: "that reached the Texted stage or later",
    stopped: "with unconfirmed text delivery",
  },
  delivered: {
    label: "Delivered",
    reached: "that reached the Delivered stage or later",
    stopped: "not opened after the text was delivered",
  },
  opened: { label: "Opened", reached: "opened by your team", stopped: "opened with no reply" },
  answered: { label: "Replied", reached: "with a reply", stopped: "with a reply" },
};

/** By the API's `outcome` parameter. */
export const LEAD_LABELS = {
  "booked,lost,none": { label: "Leads", heading: "Leads" },
  booked: { label: "Booked", heading: "Booked leads" },
  lost: { label: "Lost", heading: "Lost leads" },
  none: { label: "Undecided", heading: "Undecided leads" },
} as const;

export const RATING_LABELS = { good: "rated helpful", bad: "rated not helpful" } as const;

export const WEEKDAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

export const formatCount = (count: number) => count.toLocaleString(locale());

/** "45s", "3m 10s", "2h 5m", or "3d 4h". */
export function formatDuration(seconds: number): string {
  const units = [
    ["d", 86_400],
    ["h", 3_600],
    ["m", 60],
    ["s", 1],
  ] as const;

  const first = units.findIndex(([, length]) => seconds >= length);
  if (first < 0) {
    return "0s";
  }

  const counts = units.map(([name, length], index) => ({
    name,
    count: Math.floor((seconds % (units[index - 1]?.[1] ?? Number.POSITIVE_INFINITY)) / length),
  }));
  const shown = counts.slice(first, first + 2).filter(({ count }) => count > 0);
  return shown.map(({ name, count }) => `${count}${name}`).join(" ");
}

/** "Nov 30 – Dec 29", or "Dec 29" for one day. */
export function formatDateRange({ from, to }: DateRange, options: Intl.DateTimeFormatOptions = {}): string {
  const format = new Intl.DateTimeFormat(locale(), {
    month: "short",
    day: "numeric",
    timeZone: "UTC",
    ...options,
  });
  return format.formatRange(Date.parse(from), Date.parse(to));
}

/** "15–18" or "3–6 PM". */
export function formatHourRange(hour: number): string {
  const { hour12 } = new Intl.DateTimeFormat(locale(), { hour: "numeric" }).resolvedOptions();
  if (!hour12) {
    return `${hour}–${hour + 3}`;
  }
  const [from, to] = [hour, hour + 3].map((at) => (at % 24 < 12 ? "AM" : "PM"));
  return `${hour % 12 || 12}${from === to ? "" : ` ${from}`}–${(hour % 12) + 3} ${to}`;
}

/** "Saturdays, 15–18". */
export const cellName = (weekday: number, hour: number) =>
  `${WEEKDAYS[weekday - 1]}s, ${formatHourRange(hour)}`;

/** Matches the page name in Live Chat. `page` is untrusted and may not be a URL. */
export function pageLabel(page: string): string {
  const url = safeHttpUrl(page);
  if (!url) {
    return page || "Unknown";
  }
  return new URL(url).pathname === "/" ? "Home page" : pageName(url);
}

/** "Chats on Saturdays, 15–18 with a wait over 15 minutes". `teammate` is the name for `replied_by`. */
export function filterHeading(filter: ReportChatsFilter, teammate = "one teammate"): string {
  const { weekday, hour, page, waited, reached, stopped_at, rating, was_urgent, source } = filter;
  const qualifiers = [
    weekday !== undefined && hour !== undefined && `on ${cellName(weekday, hour)}`,
    page !== undefined && `from “${pageLabel(page)}”`,
    filter.other_pages && "from other pages, texts, and calls",
    source && SOURCE_LABELS[source].chats,
    filter.replied_by && `answered first by ${teammate}`,
    filter.needs_answer ? "still waiting for a first reply" : waited && describeWait(waited),
    filter.slow && "with a wait over 15 minutes",
    reached && !filter.replied_by && FUNNEL_LABELS[reached].reached,
    stopped_at && FUNNEL_LABELS[stopped_at].stopped,
    rating && (rating === "good" || rating === "bad" ? RATING_LABELS[rating] : "with a rating"),
  ].filter(Boolean);

  if (filter.outcome) {
    return [LEAD_LABELS[filter.outcome].heading, ...qualifiers].join(" ");
  }
  if (was_urgent === undefined && qualifiers.length === 0) {
    return "All chats";
  }

  return [describeUrgency(was_urgent), ...qualifiers].join(" ");
}

function describeUrgency(wasUrgent: boolean | undefined): string {
  if (wasUrgent === undefined) {
    return "Chats";
  }
  return wasUrgent ? "Urgent chats" : "Non-urgent chats";
}

function describeWait(waited: string): string {
  if (waited === FAST_WAITS) {
    return "with a reply within 5 minutes";
  }
  if (waited === NO_REPLY) {
    return "with no reply";
  }
  const names = waited.split(",") as WaitBucket[];
  return names.map((name) => WAIT_LABELS[name].chats).join(" or ");
}
