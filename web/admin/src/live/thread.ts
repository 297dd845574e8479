/** The messages of one chat as far as they are here: a stretch without gaps, and what has arrived past it. */
import type { Message, Person } from "../api/types.ts";

export interface Thread {
  /** Ordered by `seq`, which never repeats. Empty until the first page is here. */
  messages: readonly Message[];
  /** Everything between the first message and this number is here; what is past it stands after a gap. */
  upTo: number;
  /** The number of the last message, as far as the server has said. */
  lastSeq: number;
  phase: "loading" | "ready" | "failed";
  /** The messages are from the installed app's copy, and the server has not been heard since. */
  isKept?: boolean;
  /** Whether earlier messages are being read. */
  loadingOlder: boolean;
  seenByVisitor: number;
  seenByAgent: number;
  visitorTypes: boolean;
  /** A colleague who is writing an answer. */
  agentTypes: Person | null;
}

export function newThread(lastSeq: number): Thread {
  return {
    messages: [],
    upTo: Number.POSITIVE_INFINITY,
    lastSeq,
    phase: "loading",
    loadingOlder: false,
    seenByVisitor: 0,
    seenByAgent: 0,
    visitorTypes: false,
    agentTypes: null,
  };
}

/** The number before the first message that is here. */
export function before(thread: Thread): number {
  return (thread.messages[0]?.seq ?? 1) - 1;
}

export function hasGap(thread: Thread): boolean {
  return thread.phase === "ready" && thread.lastSeq > thread.upTo;
}

/** Puts messages in their places; of those that are there already only the files change. */
export function withMessages(known: Thread, more: readonly Message[]): Thread {
  return withNew(more.reduce(withFilesOf, known), more);
}

const STATES = ["coming", "here", "removed"];

/** Answers overtake each other: no file goes back to an earlier state. */
function withFilesOf(thread: Thread, { id, files: read }: Message): Thread {
  const index = read ? thread.messages.findIndex((message) => message.id === id) : -1;
  const message = thread.messages[index];
  if (!read || !message) return thread;
  const files = read.map((file) => {
    const known = message.files?.find((one) => one.id === file.id);
    return known && STATES.indexOf(known.state) > STATES.indexOf(file.state) ? known : file;
  });
  return { ...thread, messages: thread.messages.with(index, { ...message, files }) };
}

function withNew(thread: Thread, more: readonly Message[]): Thread {
  const known = new Set(thread.messages.map(({ seq }) => seq));
  const fresh = more.filter(({ seq }) => !known.has(seq));
  if (fresh.length === 0) return thread;
  const messages = [...thread.messages, ...fresh];
  const ordered = messages.every(
    (message, index) => index === 0 || message.seq > (messages[index - 1]?.seq ?? 0),
  );
  if (!ordered) messages.sort((one, next) => one.seq - next.seq);
  const lastSeq = Math.max(thread.lastSeq, messages.at(-1)?.seq ?? 0);
  return { ...thread, messages, lastSeq, upTo: endOfStretch(messages, thread.upTo) };
}

/** The first page: all that was here before is forgotten. */
export function startingWith(thread: Thread, messages: readonly Message[], afterSeq: number): Thread {
  const upTo = endOfStretch(messages, messages.length > 0 ? Number.POSITIVE_INFINITY : afterSeq);
  const lastSeq = Math.max(thread.lastSeq, messages.at(-1)?.seq ?? afterSeq);
  return { ...thread, phase: "ready", messages, upTo, lastSeq };
}

/** What is shown: nothing past a gap, so that the order never changes under the reader's eyes. */
export function shown(thread: Thread): readonly Message[] {
  const last = thread.messages.at(-1);
  if (!last || last.seq <= thread.upTo) return thread.messages;
  return thread.messages.filter(({ seq }) => seq <= thread.upTo);
}

function endOfStretch(messages: readonly Message[], from: number): number {
  let upTo = Number.isFinite(from) ? from : (messages[0]?.seq ?? 0);
  for (const { seq } of messages) if (seq === upTo + 1) upTo = seq;
  return upTo;
}
