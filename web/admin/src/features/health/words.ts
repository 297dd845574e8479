/** How good things are, and what the parts are called. */
import type { HealthItem } from "../../api/types.ts";
import type { IconName } from "../../ui/icon.tsx";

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

export const STANDING_ICONS: Readonly<Record<Standing, IconName>> = {
  good: "check",
  warning: "alert",
  bad: "close",
};

export const STANDING_NAMES: Readonly<Record<Standing, string>> = {
  good: "Good",
  warning: "Look at this",
  bad: "Broken",
};

const PARTS: Readonly<Record<string, string>> = {
  database: "Database",
  broker: "Message broker",
  sms: "Text messages",
  chat_numbers: "Chat numbers",
  notices: "Waiting notices",
  dead_letters: "Messages set aside",
  settings: "Settings",
};

export function partName(part: string): string {
  const name = PARTS[part] ?? part.replaceAll("_", " ");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

const SUMMARIES: Readonly<Record<Standing, string>> = {
  good: "Everything works",
  warning: "It works, but something needs a look",
  bad: "Something is broken",
};

/** All of it in one sentence: as good as the worst part. */
export function summaryOf(words: readonly HealthItem[]): { standing: Standing; text: string } {
  const standings = words.map(({ status }) => standingOf(status));
  const worst = standings.includes("bad") ? "bad" : standings.includes("warning") ? "warning" : "good";
  return { standing: worst, text: SUMMARIES[worst] };
}

/** "1.2 kB". */
export function size(bytes: number): string {
  return bytes < 1_000 ? `${bytes} bytes` : `${(bytes / 1_000).toFixed(1)} kB`;
}
