/** Merges a chat's messages, notes, notifications, and changes into one chronological list. */
import type { Conversation, Delivery, Message, Note, TimelineEntry } from "../../../api/types.ts";
import type { Pending } from "../../../live/state.ts";
import type { Outgoing } from "../../connections/outgoing.ts";
import { kindNamed } from "../../notifications/kinds.ts";
import { isForCustomer } from "../../notifications/way.ts";
import { sameDay } from "../time.ts";

type Rating = NonNullable<Conversation["rating"]>;

export type Item =
  | { kind: "day"; key: string; at: string }
  /** `follows` is true when the message shares the previous message's author and time label. */
  | { kind: "message"; key: string; message: Message; follows: boolean }
  | { kind: "pending"; key: string; pending: Pending }
  | { kind: "note"; key: string; note: Note }
  | { kind: "notices"; key: string; deliveries: readonly Delivery[] }
  | { kind: "rating"; key: string; rating: Rating }
  | { kind: "transcript"; key: string; transcript: Outgoing }
  | { kind: "change"; key: string; at: string; actor: string; action: string; detail: unknown };

interface Parts {
  messages: readonly Message[];
  /** Whether older messages remain to be loaded. */
  hasOlder: boolean;
  entries: readonly TimelineEntry[];
  transcripts?: readonly Outgoing[];
  rating?: Rating | undefined;
  pending: readonly Pending[];
}

const FOLLOWS_WITHIN_MS = 300_000;

export function streamOf(parts: Parts): readonly Item[] {
  const { messages, hasOlder, entries, transcripts = [], rating, pending } = parts;
  const items: Item[] = [];
  const from = hasOlder ? (messages[0]?.created_at ?? "") : "";
  const isShown = ({ at }: { at: string }) => !from || Date.parse(at) >= Date.parse(from);
  const others = [
    ...grouped(entries.filter((entry) => isShown(entry) && !hasTranscript(entry, transcripts))),
    ...afterwards(transcripts, rating).filter(isShown),
  ].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
  let next = 0;
  // Skip the first date divider while older messages remain, so the first item doesn't shift when they load.
  let last = from ? { at: from } : null;
  /** Staff notifications since the last message or note, merged because unanswered urgent chats notify repeatedly. */
  let told: { deliveries: readonly Delivery[] } | null = null;
  const put = (at: string, item: Item) => {
    if ((item.kind === "message" && !item.message.automatic) || item.kind === "note") told = null;
    if (repeats(items.at(-1), item)) return;
    if (item.kind === "notices" && !item.deliveries.some(standsAlone)) {
      if (told) {
        told.deliveries = [...told.deliveries, ...item.deliveries];
        return;
      }
      told = item;
    }
    if (!last || !sameDay(last.at, at)) items.push({ kind: "day", key: `day:${at}`, at });
    items.push(item);
    last = { at };
  };
  const putUntil = (at: number) => {
    for (let other = others[next]; other && Date.parse(other.at) < at; other = others[next]) {
      put(other.at, other.item);
      next += 1;
    }
  };
  for (const message of messages) {
    putUntil(Date.parse(message.created_at));
    put(message.created_at, {
      kind: "message",
      key: message.client_message_id,
      message,
      follows: follows(items.at(-1), message),
    });
  }
  putUntil(Number.POSITIVE_INFINITY);
  // After reconnecting, a reply can be in the history before the outbox learns that it was stored.
  const stored = new Set(messages.map((message) => message.client_message_id));
  for (const one of pending)
    if (!stored.has(one.clientId)) items.push({ kind: "pending", key: one.clientId, pending: one });
  return items;
}

function follows(before: Item | undefined, { author, agent, by_link, created_at }: Message): boolean {
  if (before?.kind !== "message" || before.message.automatic) return false;
  const { message } = before;
  const close = Date.parse(created_at) - Date.parse(message.created_at) < FOLLOWS_WITHIN_MS;
  const same = message.agent?.id === agent?.id && message.by_link === by_link;
  return close && message.author === author && same;
}

/** Consecutive contact edits by the same person collapse into one row. */
function repeats(before: Item | undefined, item: Item): boolean {
  if (before?.kind !== "change" || item.kind !== "change") return false;
  return (
    item.action === "conversation.edit_contact" &&
    before.action === item.action &&
    before.actor === item.actor
  );
}

function standsAlone(delivery: Delivery): boolean {
  return isForCustomer(delivery) || kindNamed(delivery.kind)?.standsAlone === true;
}

interface Placed {
  at: string;
  item: Item;
}

/** Groups staff notifications by event. Each customer delivery gets its own item. */
function grouped(entries: readonly TimelineEntry[]): readonly Placed[] {
  const placed: Placed[] = [];
  const byEvent = new Map<string, Delivery[]>();
  for (const [index, entry] of entries.entries()) {
    const { at } = entry;
    if (entry.type === "note")
      placed.push({ at, item: { kind: "note", key: entry.note.id, note: entry.note } });
    if (entry.type === "change") {
      const { actor, action, detail } = entry;
      placed.push({ at, item: { kind: "change", key: `change:${at}:${index}`, at, actor, action, detail } });
    }
    if (entry.type !== "notice") continue;
    const { id, event_id } = entry.delivery;
    const key = isForCustomer(entry.delivery) ? `text:${id}` : `event:${event_id}`;
    const known = byEvent.get(key);
    if (known) known.push(entry.delivery);
    else {
      const deliveries = [entry.delivery];
      byEvent.set(key, deliveries);
      placed.push({ at, item: { kind: "notices", key, deliveries } });
    }
  }
  return placed;
}

/** A transcript row has more detail than its change entry but is kept only 30 days. They share a timestamp. */
function hasTranscript(entry: TimelineEntry, transcripts: readonly Outgoing[]): boolean {
  if (entry.type !== "change" || entry.action !== "conversation.mail") return false;
  return transcripts.some(({ created_at }) => Date.parse(created_at) === Date.parse(entry.at));
}

function afterwards(transcripts: readonly Outgoing[], rating: Rating | undefined): readonly Placed[] {
  const placed = transcripts.map(
    (transcript): Placed => ({
      at: transcript.created_at,
      item: { kind: "transcript", key: transcript.id, transcript },
    }),
  );
  if (rating) placed.push({ at: rating.at, item: { kind: "rating", key: "rating", rating } });
  return placed;
}
