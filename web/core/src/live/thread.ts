/** A chat's loaded messages: a contiguous range, plus any that arrived after a gap. */
import type { Message, Person } from "../api/types.ts";

export interface Thread {
  /** Sorted by `seq`, which is unique. Empty until the first page loads. */
  messages: readonly Message[];
  /** The last `seq` of the contiguous range. */
  upTo: number;
  /** The latest `seq` reported by the server. */
  lastSeq: number;
  phase: "loading" | "ready" | "failed";
  /** The messages came from the offline cache and haven't been refreshed. */
  isCached?: boolean;
  loadingOlder: boolean;
  seenByVisitor: number;
  seenByAgent: number;
  isVisitorTyping: boolean;
  typingAgent: Person | null;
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
    isVisitorTyping: false,
    typingAgent: null,
  };
}

export function seqBeforeFirst(thread: Thread): number {
  return (thread.messages[0]?.seq ?? 1) - 1;
}

export function hasGap(thread: Thread): boolean {
  return thread.phase === "ready" && thread.lastSeq > thread.upTo;
}

/** Merges messages in order. A known message changes only if its files did, or it was removed. */
export function withMessages(thread: Thread, incoming: readonly Message[]): Thread {
  return insertNew(incoming.reduce(mergeKnown, thread), incoming);
}

const FILE_STATE_ORDER = ["coming", "here", "removed"];

/** Responses can arrive out of order, so never restore a removed message, or move a file to an earlier state. */
function mergeKnown(thread: Thread, incoming: Message): Thread {
  const { id, files: fetched, removed } = incoming;
  const index = fetched || removed ? thread.messages.findIndex((message) => message.id === id) : -1;
  const message = thread.messages[index];
  if (!message || message.removed) {
    return thread;
  }
  if (!fetched) {
    return { ...thread, messages: thread.messages.with(index, incoming) };
  }

  const files = fetched.map((file) => {
    const existing = message.files?.find((other) => other.id === file.id);
    return existing && FILE_STATE_ORDER.indexOf(existing.state) > FILE_STATE_ORDER.indexOf(file.state)
      ? existing
      : file;
  });
  return { ...thread, messages: thread.messages.with(index, { ...message, files }) };
}

function insertNew(thread: Thread, incoming: readonly Message[]): Thread {
  const knownSeqs = new Set(thread.messages.map(({ seq }) => seq));
  const fresh = incoming.filter(({ seq }) => !knownSeqs.has(seq));
  if (fresh.length === 0) {
    return thread;
  }
  const messages = [...thread.messages, ...fresh];
  const ordered = messages.every(
    (message, index) => index === 0 || message.seq > (messages[index - 1]?.seq ?? 0),
  );
  if (!ordered) {
    messages.sort((a, b) => a.seq - b.seq);
  }
  const lastSeq = Math.max(thread.lastSeq, messages.at(-1)?.seq ?? 0);
  return { ...thread, messages, lastSeq, upTo: lastContiguousSeq(messages, thread.upTo) };
}

/** Replaces all loaded messages. */
export function withFirstPage(thread: Thread, messages: readonly Message[], afterSeq: number): Thread {
  const upTo = lastContiguousSeq(messages, messages.length > 0 ? Number.POSITIVE_INFINITY : afterSeq);
  const lastSeq = Math.max(thread.lastSeq, messages.at(-1)?.seq ?? afterSeq);
  return { ...thread, phase: "ready", messages, upTo, lastSeq };
}

/** Hides messages after a gap, so the order never shifts on screen. */
export function visibleMessages(thread: Thread): readonly Message[] {
  const last = thread.messages.at(-1);
  if (!last || last.seq <= thread.upTo) {
    return thread.messages;
  }
  return thread.messages.filter(({ seq }) => seq <= thread.upTo);
}

function lastContiguousSeq(messages: readonly Message[], from: number): number {
  let upTo = Number.isFinite(from) ? from : (messages[0]?.seq ?? 0);
  for (const { seq } of messages) {
    if (seq === upTo + 1) {
      upTo = seq;
    }
  }
  return upTo;
}
