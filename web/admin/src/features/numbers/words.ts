/** Labels for report metrics and their chat lists. */
import { locale } from "../../ui/locale.ts";
import { pageName, webAddress } from "../inbox/words.ts";
import type { Counted, Step, Waited } from "./types.ts";

/** `chats` follows "Chats" in a heading. */
export const WAITS: Record<Waited, { label: string; chats: string }> = {
  minute: { label: "Up to 1 min", chats: "with a reply within 1 minute" },
  five_minutes: { label: "1 to 5 min", chats: "with a reply in 1 to 5 minutes" },
  quarter_hour: { label: "5 to 15 min", chats: "with a reply in 5 to 15 minutes" },
  hour: { label: "15 to 60 min", chats: "with a reply in 15 to 60 minutes" },
  day: { label: "1 to 24 hours", chats: "with a reply in 1 to 24 hours" },
  longer: { label: "Over 24 hours", chats: "with a reply after more than 24 hours" },
  never: { label: "No reply", chats: "with no reply" },
  still: { label: "Still waiting", chats: "waiting for a first reply" },
};

export const QUICK = "minute,five_minutes";
export const SLOW = "hour,day,longer,never";

export const STEPS: Record<Step, { label: string; reached: string; stopped: string }> = {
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

export const RATINGS = { good: "rated helpful", bad: "rated not helpful" } as const;

export const WEEKDAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

export const figure = (count: number) => count.toLocaleString(locale());

/** "15–18" or "3–6 PM". */
export function hoursFrom(hour: number): string {
  const { hour12 } = new Intl.DateTimeFormat(locale(), { hour: "numeric" }).resolvedOptions();
  if (!hour12) return `${hour}–${hour + 3}`;
  const [from, to] = [hour, hour + 3].map((at) => (at % 24 < 12 ? "AM" : "PM"));
  return `${hour % 12 || 12}${from === to ? "" : ` ${from}`}–${(hour % 12) + 3} ${to}`;
}

/** "Saturdays, 15–18". */
export const cellName = (weekday: number, hour: number) => `${WEEKDAYS[weekday - 1]}s, ${hoursFrom(hour)}`;

/** Matches the page name in Live Chat. `page` is untrusted and may not be a URL. */
export function nameOfPage(page: string): string {
  const address = webAddress(page);
  if (!address) return page || "Unknown";
  return new URL(address).pathname === "/" ? "Home page" : pageName(address);
}

/** "Chats on Saturdays, 15–18 with a wait over 15 minutes". */
export function headingOf({ weekday, hour, page, waited, reached, stopped_at, rating }: Counted): string {
  const which = [
    weekday !== undefined && hour !== undefined && `on ${cellName(weekday, hour)}`,
    page !== undefined && `from “${nameOfPage(page)}”`,
    waited && waitedWords(waited),
    reached && STEPS[reached].reached,
    stopped_at && STEPS[stopped_at].stopped,
    rating && (rating === "good" || rating === "bad" ? RATINGS[rating] : "with a rating"),
  ].filter(Boolean);
  return which.length > 0 ? `Chats ${which.join(" ")}` : "All chats";
}

function waitedWords(waited: string): string {
  if (waited === QUICK) return "with a reply within 5 minutes";
  if (waited === SLOW) return "with a wait over 15 minutes";
  const names = waited.split(",") as Waited[];
  return names.map((name) => WAITS[name].chats).join(" or ");
}
