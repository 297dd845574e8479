/** Sends the visitor's messages one at a time, in order, retrying until each is stored exactly once. */
import type { SendMessageRequest } from "@deskbell/api-client";
import type { PendingMessage, PersistedMessage, RequestFailure, Step } from "./state.ts";
import { type Message, withMessage } from "./timeline.ts";

const ATTEMPTS_MAX = 4;
const ACK_TIMEOUT_MS = 8_000;
const RESEND_MIN_MS = 1_000;
const RESEND_MAX_MS = 60_000;
/** Background retry interval once a message is marked unsent. */
const RESEND_SLOW_MS = 30_000;
/** How long to wait before taking over another tab's pending message. */
export const ADOPT_AFTER_MS = 15_000;

export function toPending(stored: PersistedMessage, foreign: boolean): PendingMessage {
  return { ...stored, phase: "queued", attempts: 0, foreign };
}

export function toSendMessage({
  clientId,
  body,
  urgent,
  notUrgent,
  files,
}: PendingMessage): SendMessageRequest {
  return {
    client_message_id: clientId,
    body,
    ...(urgent && { urgent }),
    ...(notUrgent && { not_urgent: true }),
    ...(files && { files }),
  };
}

export function findPending({ state }: Step, clientId: string | undefined): PendingMessage | undefined {
  return state.outbox.filter((pending) => pending.clientId === clientId)[0];
}

/** Matches by client ID, so it works for both pending and stored messages. */
export function containsMessage(
  list: readonly { clientId?: string | undefined }[],
  { clientId }: PersistedMessage,
): boolean {
  return list.some((entry) => entry.clientId === clientId);
}

/** Inserts a message in `writtenAt` order. */
export function enqueue(step: Step, pending: PendingMessage): void {
  const others = step.state.outbox.filter((other) => other.clientId !== pending.clientId);
  step.state.outbox = [...others, pending].sort((entry, other) => entry.writtenAt - other.writtenAt);
}

export function updatePending(
  step: Step,
  matches: (pending: PendingMessage) => boolean,
  change: Partial<PendingMessage>,
): void {
  step.state.outbox = step.state.outbox.map((pending) =>
    matches(pending) ? { ...pending, ...change } : pending,
  );
}

/** Requeues messages that failed because of connection errors. */
export function requeue(step: Step, attempts = 0): void {
  updatePending(step, (pending) => pending.phase === "unsent", { phase: "queued", attempts });
}

/** Handles the resend timer. */
export function resend(step: Step): void {
  requeue(step, ATTEMPTS_MAX - 1);
  sendNext(step);
}

/** Does nothing while a message is in flight. */
export function sendNext(step: Step): void {
  const { identity, outbox, connection } = step.state;
  if (!identity || outbox.some((pending) => pending.phase === "sending")) {
    return;
  }
  const next = outbox.filter((pending) => pending.phase === "queued")[0];
  if (!next || next.foreign) {
    return;
  }

  updatePending(step, (pending) => pending.clientId === next.clientId, { phase: "sending" });
  step.effects.push({ type: "cancel", name: "resend" });

  const { conversationId, token } = identity;
  if (conversationId === null) {
    step.effects.push({ type: "start", identity, pending: next });
  } else if (connection === "live" && next.attempts === 0) {
    step.effects.push({ type: "send", frame: { type: "send", ...toSendMessage(next) } });
    step.effects.push({ type: "timer", name: "ack", ms: ACK_TIMEOUT_MS });
  } else {
    step.effects.push({ type: "append", conversationId, token, pending: next });
  }
}

/** Moves a stored message from the outbox to the timeline. */
export function settle(step: Step, message: Message): void {
  const known = findPending(step, message.clientId);
  if (known) {
    step.state.outbox = step.state.outbox.filter((pending) => pending !== known);
    if (known.phase === "sending") {
      step.effects.push({ type: "cancel", name: "ack" });
    }
  }
  step.state.timeline = withMessage(step.state.timeline, message);
  step.state.busy = false;
  if (known) {
    sendNext(step);
  }
}

/** Retries with backoff, and marks the message unsent after `ATTEMPTS_MAX` failures. */
export function scheduleRetry(step: Step, clientId: string, retryAfterMs = 0): void {
  const pending = findPending(step, clientId);
  if (pending?.phase !== "sending") {
    return;
  }

  const attempts = pending.attempts + 1;
  step.state.busy = retryAfterMs > 0;
  step.effects.push({ type: "cancel", name: "ack" });

  if (attempts >= ATTEMPTS_MAX) {
    updatePending(step, (entry) => entry === pending || entry.phase === "queued", { phase: "unsent" });
    const ms = Math.max(retryAfterMs, RESEND_SLOW_MS * (0.75 + step.random() / 2));
    step.effects.push({ type: "timer", name: "resend", ms });
    return;
  }

  updatePending(step, (entry) => entry === pending, { phase: "queued", attempts });
  const ms = RESEND_MIN_MS * 2 ** (attempts - 1) * (0.75 + step.random() / 2);
  step.effects.push({
    type: "timer",
    name: "resend",
    ms: Math.min(RESEND_MAX_MS, Math.max(ms, retryAfterMs)),
  });
}

/** A rejected first message returns to the form, along with any queued behind it. */
export function handleRejection(
  step: Step,
  clientId: string,
  rejection: Extract<RequestFailure, { kind: "refused" }>,
): void {
  const pending = findPending(step, clientId);
  if (!pending) {
    return;
  }

  step.effects.push({ type: "cancel", name: "ack" });
  if (step.state.identity?.conversationId === null && rejection.fields.length > 0) {
    let body = "";
    for (const entry of step.state.outbox) {
      body += (body && entry.body && "\n\n") + entry.body;
    }
    step.state.rejected = { body, fields: rejection.fields };
    step.state.outbox = [];
  } else {
    updatePending(step, (entry) => entry === pending, { phase: "refused" });
  }

  sendNext(step);
}
