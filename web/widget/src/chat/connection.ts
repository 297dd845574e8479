/** Manages the conversation's WebSocket: connecting, catching up, gap detection, and reconnecting. */
import type { ServerFrame } from "@deskbell/api-client";
import { CLOSE, reconnectDelayMs } from "./backoff.ts";
import { NO_CONTACT } from "./contact.ts";
import { EXPIRED_CODE, toMessage } from "./frames.ts";
import {
  findPending,
  handleRejection,
  requeue,
  scheduleRetry,
  sendNext,
  settle,
  updatePending,
} from "./outbox.ts";
import { returningVisitor } from "./returning-visitor.ts";
import type { Identity, Step } from "./state.ts";
import { EMPTY_TIMELINE, hasGap, withRemoved } from "./timeline.ts";

const WELCOME_TIMEOUT_MS = 10_000;
const STABLE_AFTER_MS = 10_000;
const GAP_TIMEOUT_MS = 5_000;
const TYPING_TIMEOUT_MS = 5_000;
/** Don't poll over HTTP after a single failure, which usually means the server is busy restarting. */
const FIRST_FAILURE = 1;
/** Used when HTTP works but the socket doesn't, such as behind a proxy without WebSocket support. */
const POLL_INTERVAL_MS = 5_000;

/** Sentinel for `failures`: the server responded over HTTP. */
export const HTTP_REACHABLE = -1;

const RETRYABLE_CODES = [
  "rate_limited",
  "too_many_requests",
  "storage_unavailable",
  "overloaded",
  "internal",
];

/** Close code for a client-side timeout or sequence gap. */
export const LOCAL_CLOSE = 4000;

export function connect(step: Step): void {
  const { identity, connection, paused } = step.state;
  if (paused || !identity?.conversationId || connection === "connecting" || connection === "live") {
    return;
  }
  step.state.connection = "connecting";
  step.effects.push({ type: "cancel", name: "reconnect" });
  step.effects.push({ type: "connect", conversationId: identity.conversationId });
  step.effects.push({ type: "timer", name: "welcome", ms: WELCOME_TIMEOUT_MS });
}

export function disconnect(step: Step): void {
  const { connection } = step.state;
  if (connection === "connecting" || connection === "live") {
    step.effects.push({ type: "disconnect" });
  }
  step.state.connection = "off";
  for (const name of ["reconnect", "welcome", "stable", "gap"] as const) {
    step.effects.push({ type: "cancel", name });
  }
  requeueInFlight(step);
}

export function reconnect(step: Step): void {
  disconnect(step);
  handleClose(step, LOCAL_CLOSE);
}

/** Sends `hello`, which prompts the server to replay missed messages. */
export function handleOpen(step: Step): void {
  const { identity, timeline, epoch, connection } = step.state;
  if (!identity || connection !== "connecting") {
    return;
  }
  step.effects.push({
    type: "send",
    frame: { type: "hello", token: identity.token, after_seq: timeline.upTo, epoch },
  });
}

export function handleClose(step: Step, code: number): void {
  disconnect(step);
  if (code === CLOSE.notAllowed) {
    return abandonConversation(step);
  }
  step.state.failures += 1;
  step.state.connection = "waiting";
  const { failures } = step.state;
  const ms = Math.max(failures ? 0 : POLL_INTERVAL_MS, reconnectDelayMs(code, failures, step.random));
  step.effects.push({ type: "timer", name: "reconnect", ms });
  if (failures !== FIRST_FAILURE) {
    poll(step);
  }
  sendNext(step);
}

export function poll(step: Step): void {
  const { identity, timeline, seenByVisitor } = step.state;
  if (!identity?.conversationId) {
    return;
  }
  const { conversationId, token } = identity;
  step.effects.push({ type: "poll", conversationId, token, afterSeq: timeline.upTo, seenSeq: seenByVisitor });
}

/** The conversation is permanently inaccessible. Keeps unsent messages for the next one. */
export function abandonConversation(step: Step): void {
  const visitor = step.state.identity?.visitor ?? {};
  switchConversation(step, { token: step.token(), conversationId: null, visitor });
  step.state.gone = true;
  updatePending(step, () => true, { phase: "unsent", foreign: false });
}

/** The conversation has expired, so the message that the server turned away starts a new one. */
export function rollOver(step: Step): void {
  const replaces = step.state.identity?.conversationId;
  // Both the socket and an HTTP retry may report it.
  if (!replaces) {
    return;
  }

  const visitor = returningVisitor(step.state);
  switchConversation(step, { token: step.token(), conversationId: null, visitor, replaces });
  sendNext(step);
}

/** Forgets the current conversation, and queues its unsent messages for the next one. */
export function switchConversation(step: Step, next: Identity): void {
  disconnect(step);
  step.state.identity = next;
  step.state.failures = 0;
  Object.assign(step.state, NO_CONTACT);
  resetTimeline(step, null);
  updatePending(step, ({ phase }) => phase !== "refused", { phase: "queued", attempts: 0 });
  // The next chat has no emergency to call off.
  updatePending(step, () => true, { notUrgent: undefined });
}

export function handleFrame(step: Step, frame: ServerFrame): void {
  if (step.state.connection === "connecting" && frame.type !== "welcome") {
    return;
  }

  switch (frame.type) {
    case "welcome":
      return handleWelcome(step, frame);
    case "message":
      return handleMessage(step, frame);
    case "ack":
      return handleAck(step, frame);
    case "typing":
      if (frame.author === "agent") {
        setAgentTyping(step, true);
      }
      return;
    case "seen":
      if (frame.author === "agent") {
        step.state.seenByAgent = Math.max(step.state.seenByAgent, frame.seq);
      } else {
        step.state.seenByVisitor = Math.max(step.state.seenByVisitor, frame.seq);
      }
      return;
    case "status":
      step.state.presence = frame;
      return;
    case "file":
      step.state.fileNews += 1;
      return;
    case "removed":
      step.state.timeline = withRemoved(step.state.timeline, [frame.seq]);
      return;
    case "error":
      return handleError(step, frame);
  }
}

function handleWelcome(step: Step, frame: Extract<ServerFrame, { type: "welcome" }>): void {
  const { state } = step;
  const localSeq = state.timeline.upTo;
  const restored = (state.epoch !== null && state.epoch !== frame.epoch) || frame.last_seq < localSeq;
  if (restored) {
    resetTimeline(step, frame.epoch);
    if (localSeq > 0) {
      return reconnect(step);
    }
  }

  state.epoch = frame.epoch;
  state.connection = "live";
  state.fileNews += 1;
  state.historyUpTo ??= frame.last_seq;
  state.seenByAgent = Math.max(state.seenByAgent, frame.seen_by_agent);

  step.effects.push({ type: "cancel", name: "welcome" });
  step.effects.push({ type: "timer", name: "stable", ms: STABLE_AFTER_MS });

  if (state.seenByVisitor > frame.seen_by_visitor) {
    sendSeen(step);
  }
  state.seenByVisitor = Math.max(state.seenByVisitor, frame.seen_by_visitor);

  requeue(step);
  updatePending(step, () => true, { foreign: false });
  sendNext(step);
}

function handleMessage(step: Step, frame: Extract<ServerFrame, { type: "message" }>): void {
  const message = toMessage(frame);
  if (message.author === "agent") {
    setAgentTyping(step, false);
  }
  settle(step, message);
  const { timeline } = step.state;
  if (frame.seq > timeline.upTo) {
    reconnect(step);
  }
}

function handleAck(step: Step, frame: Extract<ServerFrame, { type: "ack" }>): void {
  const pending = findPending(step, frame.client_message_id);
  if (!pending) {
    return;
  }
  settle(step, { ...toMessage({ ...frame, author: "visitor", body: pending.body }), files: pending.files });
  watchGap(step);
}

function handleError(step: Step, frame: Extract<ServerFrame, { type: "error" }>): void {
  const clientId = frame.client_message_id;
  if (!clientId) {
    return;
  }
  if (frame.code === EXPIRED_CODE) {
    rollOver(step);
  } else if (RETRYABLE_CODES.some((code) => code === frame.code)) {
    scheduleRetry(step, clientId);
  } else {
    handleRejection(step, clientId, { kind: "refused", fields: [] });
  }
}

/** Starts a timeout if an ack arrived ahead of earlier messages, which should follow immediately. */
export function watchGap(step: Step): void {
  if (hasGap(step.state.timeline)) {
    step.effects.push({ type: "timer", name: "gap", ms: GAP_TIMEOUT_MS });
  }
}

export function sendSeen(step: Step): void {
  const { connection, seenByVisitor: seq } = step.state;
  if (connection === "live") {
    step.effects.push({ type: "send", frame: { type: "seen", seq } });
  }
}

function setAgentTyping(step: Step, isTyping: boolean): void {
  step.state.agentTyping = isTyping;
  if (isTyping) {
    step.effects.push({ type: "timer", name: "typing", ms: TYPING_TIMEOUT_MS });
  } else {
    step.effects.push({ type: "cancel", name: "typing" });
  }
}

/** Requeues messages in flight on the socket. HTTP requests still get their response. */
function requeueInFlight(step: Step): void {
  step.state.agentTyping = false;
  const { identity } = step.state;
  if (!identity?.conversationId) {
    return;
  }
  updatePending(step, (pending) => pending.phase === "sending" && pending.attempts === 0, {
    phase: "queued",
    attempts: 1,
  });
  step.effects.push({ type: "cancel", name: "ack" });
}

function resetTimeline(step: Step, epoch: string | null): void {
  step.state.timeline = EMPTY_TIMELINE;
  step.state.epoch = epoch;
  step.state.historyUpTo = null;
  step.state.seenByAgent = 0;
  step.state.seenByVisitor = 0;
  step.state.presence = null;
}
