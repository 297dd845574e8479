/** Keeps open chats in sync: subscribes, loads messages, and fills sequence gaps. */
import type { Conversation, Message } from "../api/types.ts";
import { settle } from "./outbox.ts";
import type { LiveEvent, ReducerStep } from "./state.ts";
import { hasGap, newThread, seqBeforeFirst, type Thread, withFirstPage, withMessages } from "./thread.ts";

/** The server's limit is 20 per connection. */
const FOLLOWED_MAX = 12;
const PAGE_SIZE = 100;
const GAP_TIMEOUT_MS = 1_500;
const LOAD_RETRY_MS = 3_000;
const TYPING_TIMEOUT_MS = 5_000;
const UPLOAD_WINDOW_MS = 3_600_000;

export const GAP_TIMER = "gap:";
export const TYPING_TIMER = "typing:";

export function updateThread(step: ReducerStep, id: string, change: Partial<Thread>): void {
  const thread = step.state.threads[id];
  if (thread) {
    step.state.threads = { ...step.state.threads, [id]: { ...thread, ...change } };
  }
}

/** Starts following the chat, unless it's already followed. */
export function openThread(step: ReducerStep, conversation: Conversation): void {
  const { id, last_seq } = conversation;
  step.state.recent = [...step.state.recent.filter((other) => other !== id), id];
  for (const old of step.state.recent.slice(0, -FOLLOWED_MAX)) {
    closeThread(step, old);
  }
  const thread = step.state.threads[id];
  if (!thread) {
    step.state.threads = { ...step.state.threads, [id]: newThread(last_seq) };
  }
  if (!thread || thread.phase === "failed") {
    loadLatest(step, id);
  }
  syncConversation(step, conversation);
}

function closeThread(step: ReducerStep, id: string): void {
  const { [id]: _, ...rest } = step.state.threads;
  step.state.threads = rest;
  step.state.recent = step.state.recent.filter((other) => other !== id);
  sendFrame(step, { type: "unfollow", conversation_id: id });
}

/** Applies the server's sequence numbers, which may reveal missing messages. */
export function syncConversation(step: ReducerStep, conversation: Conversation): void {
  const { id, last_seq } = conversation;
  const thread = step.state.threads[id];
  if (!thread) {
    return;
  }
  updateThread(step, id, {
    lastSeq: Math.max(thread.lastSeq, last_seq),
    seenByVisitor: Math.max(thread.seenByVisitor, conversation.seen_by_visitor),
    seenByAgent: Math.max(thread.seenByAgent, conversation.seen_by_agent),
  });
  watchGap(step, id);
}

export function onLoaded(step: ReducerStep, event: Extract<LiveEvent, { type: "loaded" }>): void {
  const { conversationId: id, afterSeq, messages, hasMore } = event;
  const thread = step.state.threads[id];
  if (!thread) {
    return;
  }

  if (thread.phase !== "ready") {
    updateThread(step, id, { ...withFirstPage(thread, messages, afterSeq), isCached: false });
    if (hasMore) {
      load(step, id, messages.at(-1)?.seq ?? afterSeq);
    }
    return follow(step, id);
  }

  if (wasDatabaseRestored(thread, event)) {
    updateThread(step, id, newThread(0));
    return load(step, id, 0);
  }

  updateThread(step, id, { ...withMessages(thread, messages), loadingOlder: false, isCached: false });
  for (const message of messages) {
    settle(step, id, message);
  }

  const updated = step.state.threads[id];
  if (updated && hasGap(updated) && (hasMore || thread.isCached)) {
    load(step, id, updated.upTo);
  }
  if (thread.isCached) {
    follow(step, id);
  }
}

/** Falls back to the offline cache when messages can't be loaded. */
export function showCachedMessages(step: ReducerStep, id: string, messages: readonly Message[]): void {
  const thread = step.state.threads[id];
  if (!thread || thread.phase === "ready") {
    return;
  }
  updateThread(step, id, { ...withFirstPage(thread, messages, 0), isCached: true });
  for (const message of messages) {
    settle(step, id, message);
  }
}

/** A different message at the same `seq` means the server's database was rolled back. */
function wasDatabaseRestored(
  thread: Thread,
  { afterSeq, messages }: Extract<LiveEvent, { type: "loaded" }>,
): boolean {
  const local = thread.messages.find(({ seq }) => seq === afterSeq + 1);
  return local !== undefined && messages[0]?.id !== local.id;
}

export function onLoadFailed(step: ReducerStep, id: string, afterSeq: number): void {
  const thread = step.state.threads[id];
  if (!thread) {
    return;
  }
  if (thread.phase === "loading") {
    updateThread(step, id, { phase: "failed" });
  } else if (afterSeq < seqBeforeFirst(thread)) {
    updateThread(step, id, { loadingOlder: false });
  } else {
    step.effects.push({ type: "timer", name: GAP_TIMER + id, ms: LOAD_RETRY_MS });
  }
}

export function loadOlder(step: ReducerStep, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase !== "ready" || thread.loadingOlder || seqBeforeFirst(thread) === 0) {
    return;
  }
  updateThread(step, id, { loadingOlder: true });
  const afterSeq = Math.max(0, seqBeforeFirst(thread) - PAGE_SIZE);
  step.effects.push({ type: "load", conversationId: id, afterSeq, limit: seqBeforeFirst(thread) - afterSeq });
}

/** After a reconnect: verifies the last local message, loads newer ones, refetches the rest, and resubscribes. */
export function resumeThread(step: ReducerStep, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase !== "ready") {
    return loadLatest(step, id);
  }
  load(step, id, Math.max(0, thread.upTo - 1));
  refetchMessages(step, id, ({ seq }) => seq < thread.upTo);
  follow(step, id);
}

/** Refetches loaded messages, which may have been removed or have new file states. Nearby messages share a request. */
export function refetchMessages(
  step: ReducerStep,
  conversationId: string,
  predicate: (message: Message) => boolean,
): void {
  let wanted = (step.state.threads[conversationId]?.messages ?? []).filter(predicate).map(({ seq }) => seq);
  while (wanted[0] !== undefined) {
    const afterSeq = wanted[0] - 1;
    const upTo = Math.max(...wanted.filter((seq) => seq <= afterSeq + PAGE_SIZE));
    step.effects.push({ type: "load", conversationId, afterSeq, limit: upTo - afterSeq });
    wanted = wanted.filter((seq) => seq > upTo);
  }
}

/** Whether a message's missing files may still arrive. */
export const isWithinUploadWindow = (writtenAt: string, now: number) =>
  now - Date.parse(writtenAt) < UPLOAD_WINDOW_MS;

/** Fallback for lost `file` frames. */
export function pollPendingFiles(step: ReducerStep): void {
  const hasPendingFiles = ({ files = [], created_at }: Message) =>
    files.some(({ state }) => state === "coming") && isWithinUploadWindow(created_at, step.now);
  for (const id of step.state.recent) {
    refetchMessages(step, id, hasPendingFiles);
  }
}

export function onMessage(step: ReducerStep, id: string, message: Parameters<typeof settle>[2]): void {
  const thread = step.state.threads[id];
  if (!thread) {
    return;
  }
  const typing = message.author === "visitor" ? { isVisitorTyping: false } : { typingAgent: null };
  updateThread(step, id, { ...typing, lastSeq: Math.max(thread.lastSeq, message.seq) });
  settle(step, id, message);
  watchGap(step, id);
}

export function onTyping(step: ReducerStep, id: string, change: Partial<Thread>): void {
  updateThread(step, id, change);
  step.effects.push({ type: "timer", name: TYPING_TIMER + id, ms: TYPING_TIMEOUT_MS });
}

/** Fetches missing messages over HTTP. */
export function closeGap(step: ReducerStep, id: string): void {
  const thread = step.state.threads[id];
  if (thread && hasGap(thread)) {
    load(step, id, thread.upTo);
  }
}

/** Catches up all open chats. This is how messages arrive when the socket is down. */
export function closeGaps(step: ReducerStep): void {
  for (const id of step.state.recent) {
    if (step.state.threads[id]?.phase === "failed") {
      resumeThread(step, id);
    } else {
      closeGap(step, id);
    }
  }
}

function watchGap(step: ReducerStep, id: string): void {
  const thread = step.state.threads[id];
  if (!thread || !hasGap(thread)) {
    return;
  }
  const ms = step.state.connection === "live" ? GAP_TIMEOUT_MS : 0;
  step.effects.push({ type: "timer", name: GAP_TIMER + id, ms });
}

function loadLatest(step: ReducerStep, id: string): void {
  updateThread(step, id, { phase: "loading" });
  load(step, id, Math.max(0, (step.state.threads[id]?.lastSeq ?? 0) - PAGE_SIZE));
}

function load(step: ReducerStep, conversationId: string, afterSeq: number): void {
  step.effects.push({ type: "load", conversationId, afterSeq, limit: PAGE_SIZE });
}

function follow(step: ReducerStep, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase === "ready") {
    sendFrame(step, { type: "follow", conversation_id: id, after_seq: thread.upTo });
  }
}

/** Drops the frame if the socket isn't connected. */
export function sendFrame(
  step: ReducerStep,
  frame: Extract<ReducerStep["effects"][number], { type: "send" }>["frame"],
): void {
  if (step.state.connection === "live") {
    step.effects.push({ type: "send", frame });
  }
}
