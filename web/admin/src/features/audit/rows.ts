/** Converts audit entries to display rows, one per change. */
import type { LinkProps } from "@tanstack/react-router";
import { ACTIONS, type Facts } from "./actions.ts";
import { changeIn, parts } from "./differences.ts";
import { actorOf, type Line, type Names } from "./names.ts";
import { type Sentence, say, textOf } from "./sentence.ts";
import { OF_HOURS, OF_WINDOW, ofTexts } from "./settings.ts";
import { type Fields, fieldsOf, lookUp, plain, spaced } from "./values.ts";

/** Category labels by page path. */
export const PLACES = {
  "/inbox": "Live Chat",
  "/notifications": "Mobile Notifications",
  "/business": "Business",
  "/widget": "Chat widget",
  "/replies": "Replies",
  "/team": "Team",
  "/integrations": "Integrations",
  "/health": "Health",
} as const;
export type Place = keyof typeof PLACES;
/** A page, or one of its tabs. */
type Path = Extract<LinkProps["to"], `${Place}${string}`>;

export interface Row {
  id: string;
  at: string;
  who: string;
  did: Sentence;
  place: Place | undefined;
  path: Path | undefined;
  /** The ID of the conversation to link to. */
  chat: string | undefined;
  /** The channel or IP address the action came from. */
  how: string | undefined;
}

/** Keyed by the action's prefix, falling back to the target's prefix. */
const PATH_OF: Readonly<Record<string, Path>> = {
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
  export: "/integrations",
  hook: "/integrations",
  outgoing: "/integrations",
  token: "/integrations",
  identity: "/integrations",
  dead_letter: "/health",
};

/** Settings that are edited somewhere other than their action's page. */
const PATH_OF_SETTING: Readonly<Record<string, Path>> = {
  business_name: "/business",
  country: "/business",
  time_zone: "/business",
  opening_hours: "/business",
  emergency_phone: "/business",
  daily_cap_segments: "/notifications/usage",
  price_per_segment: "/notifications/usage",
  currency: "/notifications/usage",
  customer_texts: "/replies/offline",
  mail_customers: "/replies/offline",
  acknowledge_texts: "/replies/offline",
};

/** Both entries and rows are newest first. */
export function rowsOf(lines: readonly Line[], names: Names, usualWords?: unknown): readonly Row[] {
  const latest = new Map<string, Fields>();
  const rows = lines.toReversed().map((line) => {
    const what = `${line.action} ${line.target}`;
    const earlier = latest.get(what);
    latest.set(what, fieldsOf(line.detail));
    return rowsOfLine(line, earlier, names, usualWords);
  });
  return rows.toReversed().flat();
}

function rowsOfLine(line: Line, earlier: Fields | undefined, names: Names, usualWords: unknown): Row[] {
  const detail = fieldsOf(line.detail);
  const { who, how = detail.address ? `From ${plain(detail.address)}` : undefined } = actorOf(line, names);
  const [about, id] = line.target.split(":");
  const defaultPath = lookUp(PATH_OF, line.action.split(".")[0]) ?? lookUp(PATH_OF, about);
  const chat = about === "conversation" && typeof line.customer === "string" ? id : undefined;
  // Deduplicate changes that affect several settings, such as the time zone.
  const once = new Map(
    told({ line, detail, earlier, names, who }, usualWords).map((one) => [textOf(one.did), one]),
  );
  return [...once].map(([text, { did, path = defaultPath }]) => ({
    id: `${line.id} ${text}`,
    at: line.at,
    who,
    how,
    chat,
    did,
    path,
    place: (Object.keys(PLACES) as Place[]).find((place) => path?.startsWith(place)),
  }));
}

function told(facts: Facts, usualWords: unknown): readonly { did: Sentence; path?: Path | undefined }[] {
  const { line, detail } = facts;
  if (line.action !== "settings.update" && line.action !== "site.update")
    return (lookUp(ACTIONS, line.action) ?? unknown)(facts).map((did) => ({ did }));
  const tell = parts(line.action === "site.update" ? OF_WINDOW : { ...ofTexts(usualWords), ...OF_HOURS });
  const all = Object.entries(detail).flatMap(([name, both]) =>
    tell(changeIn({ [name]: both })).map((did) => ({
      did,
      path: lookUp(PATH_OF_SETTING, name),
    })),
  );
  return all.length > 0 ? all : [{ did: say`saved settings with no changes` }];
}

/** Fallback for actions added by a newer server. */
function unknown({ line: { action }, detail }: Facts): readonly Sentence[] {
  const did = say`performed “${spaced(action)}”`;
  return [Object.keys(detail).length > 0 ? say`${did}: ${plain(detail)}` : did];
}

export interface Filter {
  place: Place | null;
  /** Case-insensitive search terms. */
  text: string;
}

export function fits({ who, did, how = "", place }: Row, filter: Filter): boolean {
  if (filter.place && place !== filter.place) return false;
  const said = `${who} ${textOf(did)} ${how}`.toLowerCase();
  const wanted = filter.text.toLowerCase().split(/\s+/);
  return wanted.every((word) => said.includes(word));
}
