/** Sends replies in order, one at a time per chat, retrying until each is stored exactly once. */
import type { Message } from "../api/types.ts";
import type { LiveState, Meanwhile, Pending, Refusal, Step, Stored } from "./state.ts";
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

export const RESEND = "resend";
export const ADOPT = "adopt";

export function pendingFrom(stored: Stored): Pending {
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

const storedOf = ({ phase: _, attempts: __, reason: ___, ...answer }: Pending): Stored => answer;

/** A chat's replies that are waiting on the network, the server, or a conflict prompt. */
export function waitingIn({ outbox, asOf }: LiveState, chat: string): readonly Pending[] {
  const all = outbox.filter(({ conversationId, phase }) => conversationId === chat && phase !== "refused");
  return asOf || all.some(({ attempts, meanwhile }) => attempts > 0 || meanwhile) ? all : [];
}

export function write(step: Step, written: Omit<Stored, "writtenAt">): void {
  const thread = step.state.threads[written.conversationId];
  const seenSeq = thread ? Math.min(thread.upTo, thread.lastSeq) : 0;
  // Cached messages may be hours old, so check even a new reply for conflicts.
  const lateAt = thread?.isKept ? 0 : step.now + LATE_AFTER_MS;
  const answer = { ...written, writtenAt: step.now, seenSeq, lateAt };
  enqueue(step, pendingFrom(answer));
  step.effects.push({ type: "keep", answer });
  pump(step);
}

/** Prompts the author, and forces a conflict check on the replies queued behind this one. */
export function overtaken(step: Step, clientId: string, meanwhile: Meanwhile): void {
  rewrite(step, clientId, { meanwhile, phase: "overtaken" }, () => ({ lateAt: 0 }));
}

/** Dismisses the conflict for all of the chat's replies. */
export function insist(step: Step, clientId: string): void {
  const upTo = step.state.outbox.find((one) => one.clientId === clientId)?.meanwhile?.upTo;
  if (upTo === undefined) return;
  const lateAt = step.now + LATE_AFTER_MS;
  const own = {
    meanwhile: undefined,
    heldBy: undefined,
    phase: "queued",
    attempts: 0,
    wasClosed: true,
    lateAt,
  } as const;
  rewrite(step, clientId, own, (seenSeq) => ({ seenSeq: Math.max(seenSeq, upTo) }));
  pump(step);
}

/** Updates and persists a reply and the others in its chat. Skips replies queued by older releases. */
function rewrite(
  step: Step,
  clientId: string,
  own: Partial<Pending>,
  all: (seenSeq: number) => Partial<Stored>,
): void {
  const chat = step.state.outbox.find((one) => one.clientId === clientId)?.conversationId;
  step.state.outbox = step.state.outbox.map((one) => {
    if (one.conversationId !== chat || one.seenSeq === undefined) return one;
    const next = { ...one, ...all(one.seenSeq), ...(one.clientId === clientId && own) };
    step.effects.push({ type: "keep", answer: storedOf(next) });
    return next;
  });
}

export function enqueue(step: Step, pending: Pending): void {
  if (step.state.outbox.some(({ clientId }) => clientId === pending.clientId)) return;
  step.state.outbox = [...step.state.outbox, pending];
}

/** Tracks a reply that another tab queued or updated. */
export function hearOf(step: Step, answer: Stored): void {
  const { clientId, meanwhile } = answer;
  const phase = meanwhile ? "overtaken" : "elsewhere";
  enqueue(step, pendingFrom(answer));
  amend(step, (one) => one.clientId === clientId && one.phase !== "refused", {
    ...pendingFrom(answer),
    phase,
  });
  step.effects.push({ type: "timer", name: ADOPT, ms: ADOPT_AFTER_MS });
}

/** Takes over another tab's unsent replies. If both tabs send, the server deduplicates by ID. */
export function adopt(step: Step): void {
  amend(step, ({ phase }) => phase === "elsewhere", { phase: "queued" });
  pump(step);
}

/** Drops a reply and sends the next. */
export function discard(step: Step, clientId: string): void {
  step.state.outbox = step.state.outbox.filter((pending) => pending.clientId !== clientId);
  step.effects.push({ type: "drop", clientId });
  pump(step);
}

/** Requeues replies that failed with transient errors. */
export function requeue(step: Step, attempts = 1): void {
  amend(step, ({ phase }) => phase === "unsent", { phase: "queued", attempts });
  pump(step);
}

/** Handles the retry timer. Replies that ran out of attempts get one more. */
export function resend(step: Step): void {
  requeue(step, ATTEMPTS_MAX - 1);
}

export function retry(step: Step, clientId: string): void {
  amend(step, (one) => one.clientId === clientId, { phase: "queued", attempts: 0, reason: null });
  requeue(step);
}

/** Sends the next reply in each chat that has none in flight. */
export function pump(step: Step): void {
  const busy = new Set<string>();
  for (const pending of step.state.outbox) {
    const { conversationId, phase } = pending;
    if (phase === "refused" || busy.has(conversationId)) continue;
    busy.add(conversationId);
    if (phase !== "queued") continue;
    amend(step, (one) => one.clientId === pending.clientId, { phase: "sending" });
    step.effects.push({ type: "post", pending });
  }
}

/** Handles a message confirmed by the server, over HTTP or the socket. */
export function settle(step: Step, conversationId: string, message: Message): void {
  const thread = step.state.threads[conversationId];
  if (thread?.phase === "ready")
    step.state.threads = { ...step.state.threads, [conversationId]: withMessages(thread, [message]) };
  if (message.author === "agent" && message.files)
    step.effects.push({ type: "announced", fileIds: message.files.map(({ id }) => id) });
  if (!step.state.outbox.some(({ clientId }) => clientId === message.client_message_id)) return;
  discard(step, message.client_message_id);
}

/** Schedules a retry, or marks the reply as rejected. */
export function unsettled(step: Step, clientId: string, refusal: Refusal): void {
  const pending = step.state.outbox.find((one) => one.clientId === clientId);
  if (pending?.phase !== "sending") return;
  if (refusal.kind === "refused") {
    amend(step, (one) => one === pending, { phase: "refused", reason: refusal.reason });
    return pump(step);
  }
  const attempts = pending.attempts + 1;
  const givenUp = attempts >= ATTEMPTS_MAX;
  const heldBy = refusal.reason ?? "";
  if (heldBy !== pending.heldBy)
    step.effects.push({ type: "keep_again", answer: { ...storedOf(pending), heldBy } });
  amend(step, (one) => one === pending, {
    attempts,
    heldBy,
    phase: givenUp ? "unsent" : "queued",
    reason: refusal.reason ?? null,
  });
  const wait = givenUp ? RESEND_SLOW_MS : RESEND_MIN_MS * 2 ** (attempts - 1);
  const ms = Math.max(refusal.retryAfterMs, wait * (0.75 + step.random() / 2));
  step.effects.push({ type: "timer", name: RESEND, ms: Math.min(RESEND_MAX_MS, ms) });
}

function amend(step: Step, which: (pending: Pending) => boolean, change: Partial<Pending>): void {
  step.state.outbox = step.state.outbox.map((pending) =>
    which(pending) ? { ...pending, ...change } : pending,
  );
}
