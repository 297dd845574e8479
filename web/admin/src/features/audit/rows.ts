/** The server's lines as the page shows them: a row for each thing that changed. */
import { ACTIONS, type Facts } from "./actions.ts";
import { changeIn, parts } from "./differences.ts";
import { actorOf, type Line, type Names } from "./names.ts";
import { type Sentence, say, textOf } from "./sentence.ts";
import { OF_HOURS, OF_WINDOW, ofTexts } from "./settings.ts";
import { type Fields, fieldsOf, lookUp, plain, spaced } from "./values.ts";

/** The pages on which things are changed. */
export const PLACES = {
  "/inbox": "Live Chat",
  "/notifications": "Mobile Notifications",
  "/hours": "Business",
  "/website": "Chat widget",
  "/quick-replies": "Replies",
  "/team": "Team",
  "/connections": "Integrations",
  "/health": "Health",
} as const;
export type Place = keyof typeof PLACES;

export interface Row {
  id: string;
  at: string;
  who: string;
  did: Sentence;
  place: Place | undefined;
  /** The conversation that it leads to. */
  chat: string | undefined;
  /** By what way, or from where. */
  how: string | undefined;
}

/** By the first word of the action, or else of its target. */
const PLACE_OF: Readonly<Record<string, Place>> = {
  user: "/team",
  invitation: "/team",
  passkey: "/team",
  conversation: "/inbox",
  site: "/website",
  auto_answers: "/hours",
  quick_replies: "/quick-replies",
  settings: "/notifications",
  recipient: "/notifications",
  recipients: "/notifications",
  notifications: "/notifications",
  delivery: "/notifications",
  after_chat: "/connections",
  export: "/connections",
  hook: "/connections",
  outgoing: "/connections",
  token: "/connections",
  identity: "/connections",
  dead_letter: "/health",
};

/** Newest first, as the lines are. */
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
  const place = lookUp(PLACE_OF, line.action.split(".")[0]) ?? lookUp(PLACE_OF, about);
  const chat = about === "conversation" && typeof line.customer === "string" ? id : undefined;
  // One change can stand in several settings, as the time zone does.
  const once = new Map(
    told({ line, detail, earlier, names, who }, usualWords).map((one) => [textOf(one.did), one]),
  );
  return [...once].map(([text, one]) => ({
    id: `${line.id} ${text}`,
    at: line.at,
    who,
    how,
    chat,
    place,
    ...one,
  }));
}

function told(facts: Facts, usualWords: unknown): readonly { did: Sentence; place?: Place }[] {
  const { line, detail } = facts;
  if (line.action !== "settings.update" && line.action !== "site.update")
    return (lookUp(ACTIONS, line.action) ?? unknown)(facts).map((did) => ({ did }));
  const tell = parts(line.action === "site.update" ? OF_WINDOW : { ...ofTexts(usualWords), ...OF_HOURS });
  const all = Object.entries(detail).flatMap(([name, both]) =>
    tell(changeIn({ [name]: both })).map((did) => ({
      did,
      ...(name in OF_HOURS && { place: "/hours" as const }),
    })),
  );
  return all.length > 0 ? all : [{ did: say`saved settings with no changes` }];
}

/** For the action of a newer server. */
function unknown({ line: { action }, detail }: Facts): readonly Sentence[] {
  const did = say`performed “${spaced(action)}”`;
  return [Object.keys(detail).length > 0 ? say`${did}: ${plain(detail)}` : did];
}

export interface Filter {
  place: Place | null;
  /** Any part of what the row says, in any case. */
  text: string;
}

export function fits({ who, did, how = "", place }: Row, filter: Filter): boolean {
  if (filter.place && place !== filter.place) return false;
  const said = `${who} ${textOf(did)} ${how}`.toLowerCase();
  const wanted = filter.text.toLowerCase().split(/\s+/);
  return wanted.every((word) => said.includes(word));
}
