/** Sends replies in order, one at a time per chat, retrying until each is stored exactly once. */
import type { Message } from "../api/types.ts";
import type {
  LiveState,
  PendingReply,
  ReducerStep,
  ReplyConflict,
  SendFailure,
  StoredReply,
} from "./state.ts";
import { withMessages } from "./thread.ts";

const ATTEMPTS_MAX = 4;
const RESEND_MIN_MS = 1_000;
const RESEND_MAX_MS = 60_000;
/** The automatic retry interval after `ATTEMPTS_MAX` failures. */
const RESEND_SLOW_MS = 20_000;
/** How long to wait before taking over replies from another tab, which may have closed. */
const ADOPT_AFTER_MS = 10_000;
/** Older replies are checked for conflicts before sending. */
const LATE_AFTER_MS = 10_000;

export const RESEND_TIMER = "resend";
export const ADOPT_TIMER = "adopt";

export function toPending(stored: StoredReply): PendingReply {
  const { meanwhile, heldBy } = stored;
  const phase = meanwhile ? "overtaken" : "queued";
  return {
    ...stored,
    meanwhile,
    heldBy,
    phase,
    attempts: heldBy === undefined ? 0 : 1,
    reason: heldBy || null,
  };
}

const toStored = ({ phase: _, attempts: __, reason: ___, ...reply }: PendingReply): StoredReply => reply;

/** A chat's replies that are waiting on the network, the server, or a conflict prompt. */
export function blockedReplies({ outbox, asOf }: LiveState, chat: string): readonly PendingReply[] {
  const replies = outbox.filter(
    ({ conversationId, phase }) => conversationId === chat && phase !== "refused",
  );
  return asOf || replies.some(({ attempts, meanwhile }) => attempts > 0 || meanwhile) ? replies : [];
}

export function queueReply(step: ReducerStep, draft: Omit<StoredReply, "writtenAt">): void {
  const thread = step.state.threads[draft.conversationId];
  const seenSeq = thread ? Math.min(thread.upTo, thread.lastSeq) : 0;
  // Cached messages may be hours old, so check even a new reply for conflicts.
  const lateAt = thread?.isCached ? 0 : step.now + LATE_AFTER_MS;
  const reply = { ...draft, writtenAt: step.now, seenSeq, lateAt };
  enqueue(step, toPending(reply));
  step.effects.push({ type: "keep", reply });
  sendNext(step);
}

/** Prompts the author, and forces a conflict check on the replies queued behind this one. */
export function onConflict(step: ReducerStep, clientId: string, meanwhile: ReplyConflict): void {
  updateChatReplies(step, clientId, { meanwhile, phase: "overtaken" }, () => ({ lateAt: 0 }));
}

/** Dismisses the conflict for all of the chat's replies. */
export function sendAnyway(step: ReducerStep, clientId: string): void {
  const upTo = step.state.outbox.find((entry) => entry.clientId === clientId)?.meanwhile?.upTo;
  if (upTo === undefined) {
    return;
  }

  const lateAt = step.now + LATE_AFTER_MS;
  const replyChange = {
    meanwhile: undefined,
    heldBy: undefined,
    phase: "queued",
    attempts: 0,
    wasClosed: true,
    lateAt,
  } as const;
  updateChatReplies(step, clientId, replyChange, (seenSeq) => ({
    seenSeq: Math.max(seenSeq, upTo),
    confirmedAt: step.now,
  }));

  sendNext(step);
}

/** Updates and persists a reply and the others in its chat. Skips replies queued by older releases. */
function updateChatReplies(
  step: ReducerStep,
  clientId: string,
  replyChange: Partial<PendingReply>,
  chatChange: (seenSeq: number) => Partial<StoredReply>,
): void {
  const chat = step.state.outbox.find((entry) => entry.clientId === clientId)?.conversationId;
  step.state.outbox = step.state.outbox.map((entry) => {
    if (entry.conversationId !== chat || entry.seenSeq === undefined) {
      return entry;
    }
    const next = { ...entry, ...chatChange(entry.seenSeq), ...(entry.clientId === clientId && replyChange) };
    step.effects.push({ type: "keep", reply: toStored(next) });
    return next;
  });
}

export function enqueue(step: ReducerStep, pending: PendingReply): void {
  if (step.state.outbox.some(({ clientId }) => clientId === pending.clientId)) {
    return;
  }
  step.state.outbox = [...step.state.outbox, pending];
}

/** Tracks a reply that another tab queued or updated. */
export function syncFromOtherTab(step: ReducerStep, reply: StoredReply): void {
  const { clientId, meanwhile } = reply;
  const phase = meanwhile ? "overtaken" : "elsewhere";
  enqueue(step, toPending(reply));
  updateWhere(step, (entry) => entry.clientId === clientId && entry.phase !== "refused", {
    ...toPending(reply),
    phase,
  });
  step.effects.push({ type: "timer", name: ADOPT_TIMER, ms: ADOPT_AFTER_MS });
}

/** Takes over another tab's unsent replies. If both tabs send, the server deduplicates by ID. */
export function adopt(step: ReducerStep): void {
  updateWhere(step, ({ phase }) => phase === "elsewhere", { phase: "queued" });
  sendNext(step);
}

/** Drops a reply and sends the next. */
export function discard(step: ReducerStep, clientId: string): void {
  step.state.outbox = step.state.outbox.filter((pending) => pending.clientId !== clientId);
  step.effects.push({ type: "drop", clientId });
  sendNext(step);
}

/** Requeues replies that failed with transient errors. */
export function requeue(step: ReducerStep, attempts = 1): void {
  updateWhere(step, ({ phase }) => phase === "unsent", { phase: "queued", attempts });
  sendNext(step);
}

/** Handles the retry timer. Replies that ran out of attempts get one more. */
export function resend(step: ReducerStep): void {
  requeue(step, ATTEMPTS_MAX - 1);
}

export function retry(step: ReducerStep, clientId: string): void {
  updateWhere(step, (entry) => entry.clientId === clientId, { phase: "queued", attempts: 0, reason: null });
  requeue(step);
}

/** Sends the next reply in each chat that has none in flight. */
export function sendNext(step: ReducerStep): void {
  const busy = new Set<string>();
  for (const pending of step.state.outbox) {
    const { conversationId, phase } = pending;
    if (phase === "refused" || busy.has(conversationId)) {
      continue;
    }
    busy.add(conversationId);
    if (phase !== "queued") {
      continue;
    }
    updateWhere(step, (entry) => entry.clientId === pending.clientId, { phase: "sending" });
    step.effects.push({ type: "post", pending });
  }
}

/** Handles a message confirmed by the server, over HTTP or the socket. */
export function settle(step: ReducerStep, conversationId: string, message: Message): void {
  const thread = step.state.threads[conversationId];
  if (thread?.phase === "ready") {
    step.state.threads = { ...step.state.threads, [conversationId]: withMessages(thread, [message]) };
  }
  if (message.author === "agent" && message.files) {
    step.effects.push({ type: "announced", fileIds: message.files.map(({ id }) => id) });
  }
  if (!step.state.outbox.some(({ clientId }) => clientId === message.client_message_id)) {
    return;
  }
  discard(step, message.client_message_id);
}

/** Schedules a retry, or marks the reply as rejected. */
export function onSendFailed(step: ReducerStep, clientId: string, failure: SendFailure): void {
  const pending = step.state.outbox.find((entry) => entry.clientId === clientId);
  if (pending?.phase !== "sending") {
    return;
  }

  if (failure.kind === "refused") {
    updateWhere(step, (entry) => entry === pending, { phase: "refused", reason: failure.reason });
    return sendNext(step);
  }

  const attempts = pending.attempts + 1;
  const isExhausted = attempts >= ATTEMPTS_MAX;
  const heldBy = failure.reason ?? "";
  // However short the outage, the author may have missed a message during it.
  const held = { heldBy, ...(pending.lateAt !== undefined && { lateAt: 0 }) };
  if (heldBy !== pending.heldBy) {
    step.effects.push({ type: "keep_again", reply: { ...toStored(pending), ...held } });
  }
  updateWhere(step, (entry) => entry === pending, {
    ...held,
    attempts,
    phase: isExhausted ? "unsent" : "queued",
    reason: failure.reason ?? null,
  });

  const wait = isExhausted ? RESEND_SLOW_MS : RESEND_MIN_MS * 2 ** (attempts - 1);
  const ms = Math.max(failure.retryAfterMs, wait * (0.75 + step.random() / 2));
  step.effects.push({ type: "timer", name: RESEND_TIMER, ms: Math.min(RESEND_MAX_MS, ms) });
}

function updateWhere(
  step: ReducerStep,
  predicate: (pending: PendingReply) => boolean,
  change: Partial<PendingReply>,
): void {
  step.state.outbox = step.state.outbox.map((pending) =>
    predicate(pending) ? { ...pending, ...change } : pending,
  );
}
