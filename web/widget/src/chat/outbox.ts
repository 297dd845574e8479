/** Sends the visitor's messages one at a time, in order, retrying until each is stored exactly once. */
import type { SendMessage } from "@deskbell/api-client";
import type { Pending, Refusal, Step, Stored } from "./state.ts";
import { type Message, withMessage } from "./timeline.ts";

const ATTEMPTS_MAX = 4;
const ACK_TIMEOUT_MS = 8_000;
const RESEND_MIN_MS = 1_000;
const RESEND_MAX_MS = 60_000;
/** Background retry interval once a message is marked unsent. */
const RESEND_SLOW_MS = 30_000;
/** How long to wait before taking over another tab's pending message. */
export const ADOPT_AFTER_MS = 15_000;

export function pendingFrom(stored: Stored, foreign: boolean): Pending {
  return { ...stored, phase: "queued", attempts: 0, foreign };
}

export function wire({ clientId, body, urgent, files }: Pending): SendMessage {
  return { client_message_id: clientId, body, ...(urgent && { urgent }), ...(files && { files }) };
}

export function pendingOf({ state }: Step, clientId: string | undefined): Pending | undefined {
  return state.outbox.filter((pending) => pending.clientId === clientId)[0];
}

/** Matches by client ID, so it works for both pending and stored messages. */
export function holds(list: readonly { clientId?: string | undefined }[], { clientId }: Stored): boolean {
  return list.some((one) => one.clientId === clientId);
}

/** Inserts a message in `writtenAt` order. */
export function enqueue(step: Step, pending: Pending): void {
  const others = step.state.outbox.filter((other) => other.clientId !== pending.clientId);
  step.state.outbox = [...others, pending].sort((one, other) => one.writtenAt - other.writtenAt);
}

export function amend(step: Step, which: (pending: Pending) => boolean, change: Partial<Pending>): void {
  step.state.outbox = step.state.outbox.map((pending) =>
    which(pending) ? { ...pending, ...change } : pending,
  );
}

/** Requeues messages that failed because of connection errors. */
export function requeue(step: Step, attempts = 0): void {
  amend(step, (pending) => pending.phase === "unsent", { phase: "queued", attempts });
}

/** Handles the resend timer. */
export function resend(step: Step): void {
  requeue(step, ATTEMPTS_MAX - 1);
  pump(step);
}

/** Does nothing while a message is in flight. */
export function pump(step: Step): void {
  const { identity, outbox, connection } = step.state;
  if (!identity || outbox.some((pending) => pending.phase === "sending")) return;
  const next = outbox.filter((pending) => pending.phase === "queued")[0];
  if (!next || next.foreign) return;
  amend(step, (pending) => pending.clientId === next.clientId, { phase: "sending" });
  step.effects.push({ type: "cancel", name: "resend" });
  const { conversationId, token } = identity;
  if (conversationId === null) {
    step.effects.push({ type: "start", identity, pending: next });
  } else if (connection === "live" && next.attempts === 0) {
    step.effects.push({ type: "send", frame: { type: "send", ...wire(next) } });
    step.effects.push({ type: "timer", name: "ack", ms: ACK_TIMEOUT_MS });
  } else {
    step.effects.push({ type: "append", conversationId, token, pending: next });
  }
}

/** Moves a stored message from the outbox to the timeline. */
export function settle(step: Step, message: Message): void {
  const known = pendingOf(step, message.clientId);
  if (known) {
    step.state.outbox = step.state.outbox.filter((pending) => pending !== known);
    if (known.phase === "sending") step.effects.push({ type: "cancel", name: "ack" });
  }
  step.state.timeline = withMessage(step.state.timeline, message);
  step.state.busy = false;
  if (known) pump(step);
}

/** Retries with backoff, and marks the message unsent after `ATTEMPTS_MAX` failures. */
export function delayed(step: Step, clientId: string, retryAfterMs = 0): void {
  const pending = pendingOf(step, clientId);
  if (pending?.phase !== "sending") return;
  const attempts = pending.attempts + 1;
  step.state.busy = retryAfterMs > 0;
  step.effects.push({ type: "cancel", name: "ack" });
  if (attempts >= ATTEMPTS_MAX) {
    amend(step, (one) => one === pending || one.phase === "queued", { phase: "unsent" });
    const ms = Math.max(retryAfterMs, RESEND_SLOW_MS * (0.75 + step.random() / 2));
    step.effects.push({ type: "timer", name: "resend", ms });
    return;
  }
  amend(step, (one) => one === pending, { phase: "queued", attempts });
  const ms = RESEND_MIN_MS * 2 ** (attempts - 1) * (0.75 + step.random() / 2);
  step.effects.push({
    type: "timer",
    name: "resend",
    ms: Math.min(RESEND_MAX_MS, Math.max(ms, retryAfterMs)),
  });
}

/** A rejected first message returns to the form, along with any queued behind it. */
export function refused(step: Step, clientId: string, refusal: Extract<Refusal, { kind: "refused" }>): void {
  const pending = pendingOf(step, clientId);
  if (!pending) return;
  step.effects.push({ type: "cancel", name: "ack" });
  if (step.state.identity?.conversationId === null && refusal.fields.length > 0) {
    let body = "";
    for (const one of step.state.outbox) body += (body && one.body && "\n\n") + one.body;
    step.state.rejected = { body, fields: refusal.fields };
    step.state.outbox = [];
  } else {
    amend(step, (one) => one === pending, { phase: "refused" });
  }
  pump(step);
}
