/** Keeps open chats in sync: subscribes, loads messages, and fills sequence gaps. */
import type { Conversation, Message } from "../api/types.ts";
import { settle } from "./outbox.ts";
import type { LiveEvent, Step } from "./state.ts";
import { before, hasGap, newThread, startingWith, type Thread, withMessages } from "./thread.ts";

/** The server's limit is 20 per connection. */
const FOLLOWED_MAX = 12;
const PAGE = 100;
const GAP_TIMEOUT_MS = 1_500;
const LOAD_AGAIN_MS = 3_000;
const TYPING_SHOWN_MS = 5_000;
const FILE_AWAITED_MS = 3_600_000;

export const GAP = "gap:";
export const TYPING = "typing:";

export function amend(step: Step, id: string, change: Partial<Thread>): void {
  const thread = step.state.threads[id];
  if (thread) step.state.threads = { ...step.state.threads, [id]: { ...thread, ...change } };
}

/** Starts following the chat, unless it's already followed. */
export function open(step: Step, conversation: Conversation): void {
  const { id, last_seq } = conversation;
  step.state.recent = [...step.state.recent.filter((other) => other !== id), id];
  for (const old of step.state.recent.slice(0, -FOLLOWED_MAX)) leave(step, old);
  const thread = step.state.threads[id];
  if (!thread) step.state.threads = { ...step.state.threads, [id]: newThread(last_seq) };
  if (!thread || thread.phase === "failed") loadEnd(step, id);
  hear(step, conversation);
}

function leave(step: Step, id: string): void {
  const { [id]: _, ...rest } = step.state.threads;
  step.state.threads = rest;
  step.state.recent = step.state.recent.filter((other) => other !== id);
  tell(step, { type: "unfollow", conversation_id: id });
}

/** Applies the server's sequence numbers, which may reveal missing messages. */
export function hear(step: Step, conversation: Conversation): void {
  const { id, last_seq } = conversation;
  const thread = step.state.threads[id];
  if (!thread) return;
  amend(step, id, {
    lastSeq: Math.max(thread.lastSeq, last_seq),
    seenByVisitor: Math.max(thread.seenByVisitor, conversation.seen_by_visitor),
    seenByAgent: Math.max(thread.seenByAgent, conversation.seen_by_agent),
  });
  watchGap(step, id);
}

export function loaded(step: Step, event: Extract<LiveEvent, { type: "loaded" }>): void {
  const { conversationId: id, afterSeq, messages, hasMore } = event;
  const thread = step.state.threads[id];
  if (!thread) return;
  if (thread.phase !== "ready") {
    amend(step, id, { ...startingWith(thread, messages, afterSeq), isKept: false });
    if (hasMore) load(step, id, messages.at(-1)?.seq ?? afterSeq);
    return follow(step, id);
  }
  if (restored(thread, event)) {
    amend(step, id, newThread(0));
    return load(step, id, 0);
  }
  amend(step, id, { ...withMessages(thread, messages), loadingOlder: false, isKept: false });
  for (const message of messages) settle(step, id, message);
  const now = step.state.threads[id];
  if (now && hasGap(now) && hasMore) load(step, id, now.upTo);
}

/** Falls back to the offline cache when messages can't be loaded. */
export function recalled(step: Step, id: string, messages: readonly Message[]): void {
  const thread = step.state.threads[id];
  if (!thread || thread.phase === "ready") return;
  amend(step, id, { ...startingWith(thread, messages, 0), isKept: true });
  for (const message of messages) settle(step, id, message);
}

/** A different message at the same `seq` means the server's database was rolled back. */
function restored(thread: Thread, { afterSeq, messages }: Extract<LiveEvent, { type: "loaded" }>): boolean {
  const own = thread.messages.find(({ seq }) => seq === afterSeq + 1);
  return own !== undefined && messages[0]?.id !== own.id;
}

export function notLoaded(step: Step, id: string, afterSeq: number): void {
  const thread = step.state.threads[id];
  if (!thread) return;
  if (thread.phase === "loading") amend(step, id, { phase: "failed" });
  else if (afterSeq < before(thread)) amend(step, id, { loadingOlder: false });
  else step.effects.push({ type: "timer", name: GAP + id, ms: LOAD_AGAIN_MS });
}

export function loadOlder(step: Step, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase !== "ready" || thread.loadingOlder || before(thread) === 0) return;
  amend(step, id, { loadingOlder: true });
  const afterSeq = Math.max(0, before(thread) - PAGE);
  step.effects.push({ type: "load", conversationId: id, afterSeq, limit: before(thread) - afterSeq });
}

/** After a reconnect: verifies the last local message, loads newer ones, and resubscribes. */
export function resume(step: Step, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase !== "ready") return loadEnd(step, id);
  load(step, id, Math.max(0, thread.upTo - 1));
  readAgain(step, id, ({ seq, files }) => files !== undefined && seq < thread.upTo);
  follow(step, id);
}

/** Refetches loaded messages to update their file states. Nearby messages share a request. */
export function readAgain(step: Step, conversationId: string, which: (message: Message) => boolean): void {
  let wanted = (step.state.threads[conversationId]?.messages ?? []).filter(which).map(({ seq }) => seq);
  while (wanted[0] !== undefined) {
    const afterSeq = wanted[0] - 1;
    const upTo = Math.max(...wanted.filter((seq) => seq <= afterSeq + PAGE));
    step.effects.push({ type: "load", conversationId, afterSeq, limit: upTo - afterSeq });
    wanted = wanted.filter((seq) => seq > upTo);
  }
}

/** Whether a message's missing files may still arrive. */
export const isAwaited = (writtenAt: string, now: number) => now - Date.parse(writtenAt) < FILE_AWAITED_MS;

/** Fallback for lost `file` frames. */
export function lookForFiles(step: Step): void {
  const waits = ({ files = [], created_at }: Message) =>
    files.some(({ state }) => state === "coming") && isAwaited(created_at, step.now);
  for (const id of step.state.recent) readAgain(step, id, waits);
}

export function messaged(step: Step, id: string, message: Parameters<typeof settle>[2]): void {
  const thread = step.state.threads[id];
  if (!thread) return;
  const typing = message.author === "visitor" ? { visitorTypes: false } : { agentTypes: null };
  amend(step, id, { ...typing, lastSeq: Math.max(thread.lastSeq, message.seq) });
  settle(step, id, message);
  watchGap(step, id);
}

export function typing(step: Step, id: string, change: Partial<Thread>): void {
  amend(step, id, change);
  step.effects.push({ type: "timer", name: TYPING + id, ms: TYPING_SHOWN_MS });
}

/** Fetches missing messages over HTTP. */
export function closeGap(step: Step, id: string): void {
  const thread = step.state.threads[id];
  if (thread && hasGap(thread)) load(step, id, thread.upTo);
}

/** Catches up all open chats. This is how messages arrive when the socket is down. */
export function closeGaps(step: Step): void {
  for (const id of step.state.recent) {
    if (step.state.threads[id]?.phase === "failed") resume(step, id);
    else closeGap(step, id);
  }
}

function watchGap(step: Step, id: string): void {
  const thread = step.state.threads[id];
  if (!thread || !hasGap(thread)) return;
  const ms = step.state.link === "live" ? GAP_TIMEOUT_MS : 0;
  step.effects.push({ type: "timer", name: GAP + id, ms });
}

function loadEnd(step: Step, id: string): void {
  amend(step, id, { phase: "loading" });
  load(step, id, Math.max(0, (step.state.threads[id]?.lastSeq ?? 0) - PAGE));
}

function load(step: Step, conversationId: string, afterSeq: number): void {
  step.effects.push({ type: "load", conversationId, afterSeq, limit: PAGE });
}

function follow(step: Step, id: string): void {
  const thread = step.state.threads[id];
  if (thread?.phase === "ready") tell(step, { type: "follow", conversation_id: id, after_seq: thread.upTo });
}

/** Drops the frame if the socket isn't connected. */
export function tell(step: Step, frame: Extract<Step["effects"][number], { type: "send" }>["frame"]): void {
  if (step.state.link === "live") step.effects.push({ type: "send", frame });
}
