/**
 * The chat state machine: maps a state and event to the next state and effects. Pure, with time and randomness
 * injected.
 */

import {
  abandonConversation,
  connect,
  disconnect,
  HTTP_REACHABLE,
  handleClose,
  handleFrame,
  handleOpen,
  poll,
  reconnect,
  rollOver,
  sendSeen,
  switchConversation,
  watchGap,
} from "./connection.ts";
import {
  flushContact,
  handleContactInput,
  handleContactResponse,
  NO_CONTACT,
  syncContact,
} from "./contact.ts";
import {
  ADOPT_AFTER_MS,
  containsMessage,
  enqueue,
  findPending,
  handleRejection,
  requeue,
  resend,
  scheduleRetry,
  sendNext,
  settle,
  toPending,
  updatePending,
} from "./outbox.ts";
import type {
  ChatEvent,
  ChatState,
  ContactInput,
  Effect,
  Env,
  RequestFailure,
  Step,
  TimerName,
} from "./state.ts";
import { countUnreadAfter, EMPTY_TIMELINE, hasGap, withRemoved } from "./timeline.ts";

const TYPING_THROTTLE_MS = 3_000;

export const INITIAL_STATE: ChatState = {
  identity: null,
  timeline: EMPTY_TIMELINE,
  outbox: [],
  connection: "off",
  failures: 0,
  epoch: null,
  historyUpTo: null,
  seenByAgent: 0,
  seenByVisitor: 0,
  agentTyping: false,
  typingSentAt: 0,
  presence: null,
  info: null,
  ...NO_CONTACT,
  unreachable: false,
  busy: false,
  gone: false,
  rejected: null,
  paused: false,
  fileNews: 0,
};

export function step(before: ChatState, event: ChatEvent, env: Env): { state: ChatState; effects: Effect[] } {
  const current: Step = { ...env, state: { ...before }, effects: [] };
  handle(current, event);
  return { state: current.state, effects: current.effects };
}

function handle(current: Step, event: ChatEvent): void {
  const { state } = current;
  switch (event.type) {
    case "restored":
    case "shared":
      return handleRestore(current, event);
    case "submitted":
      return handleSubmit(current, event);
    case "contact_given":
      return handleContactInput(current, event.given);
    case "contact_wanted":
      return syncContact(current);
    case "contact_answered":
      return handleContactResponse(current, event.given, event.outcome);
    case "retried":
      requeue(current);
      updatePending(current, (pending) => pending.clientId === event.clientId, {
        phase: "queued",
        attempts: 0,
        foreign: false,
      });
      connect(current);
      return sendNext(current);
    case "left":
      return handleLeave(current);
    case "typed":
      if (state.connection !== "live" || current.now - state.typingSentAt < TYPING_THROTTLE_MS) {
        return;
      }
      state.typingSentAt = current.now;
      current.effects.push({ type: "send", frame: { type: "typing" } });
      return;
    case "looked":
      if (unreadCount(state) === 0 || state.seenByVisitor >= state.timeline.upTo) {
        return;
      }
      state.seenByVisitor = state.timeline.upTo;
      return sendSeen(current);
    case "socket_opened":
      return handleOpen(current);
    case "socket_closed":
      if (state.connection === "connecting" || state.connection === "live") {
        handleClose(current, event.code);
      }
      return;
    case "frame":
      return handleFrame(current, event.frame);
    case "timer":
      return handleTimer(current, event.name);
    case "stored":
    case "not_stored":
      // The response may be for a previous visitor's message.
      if (!findPending(current, event.clientId)) {
        return;
      }
      return event.type === "stored"
        ? handleStored(current, event)
        : handleSendFailure(current, event.clientId, event.refusal);
    case "polled":
      state.timeline = withRemoved(state.timeline, event.removed);
      for (const message of event.messages) {
        settle(current, message);
      }
      if (event.hasMore && event.messages.length > 0) {
        poll(current);
      } else {
        state.historyUpTo ??= state.timeline.upTo;
      }
      if (state.connection !== "live") {
        state.failures = HTTP_REACHABLE;
      }
      return;
    case "woke":
      return handleWake(current);
    case "paused":
      state.paused = true;
      return disconnect(current);
    case "resumed":
      state.paused = false;
      return connect(current);
    case "informed":
      state.unreachable = event.info === null && state.info === null;
      state.info = event.info ?? state.info;
  }
}

export function unreadCount(state: ChatState): number {
  return countUnreadAfter(state.timeline, state.seenByVisitor);
}

function handleRestore(current: Step, event: Extract<ChatEvent, { type: "restored" | "shared" }>): void {
  const { state } = current;
  const foreign = event.type === "shared";
  const { identity } = event;

  const hasRolledOverElsewhere = identity?.replaces && identity.replaces === state.identity?.conversationId;
  if (hasRolledOverElsewhere) {
    switchConversation(current, identity);
  }

  const hasChanged = identity?.conversationId || identity?.token !== state.identity?.token;
  if (identity && hasChanged && !state.identity?.conversationId) {
    // Don't carry messages from a cleared chat into this one.
    if (identity.token !== state.identity?.token) {
      state.outbox = state.outbox.filter((pending) => containsMessage(event.outbox, pending));
    }
    state.identity = identity;
    state.gone = false;
    flushContact(current);
  }
  if (foreign) {
    state.outbox = state.outbox.filter(
      (pending) => !pending.foreign || containsMessage(event.outbox, pending),
    );
  }
  for (const stored of event.outbox) {
    if (containsMessage(state.outbox, stored) || containsMessage(state.timeline.messages, stored)) {
      continue;
    }
    enqueue(current, toPending(stored, foreign));
    if (foreign) {
      current.effects.push({ type: "timer", name: "adopt", ms: ADOPT_AFTER_MS });
    }
  }
  connect(current);
  sendNext(current);
}

function handleSubmit(current: Step, event: Extract<ChatEvent, { type: "submitted" }>): void {
  const { state } = current;
  state.rejected = null;
  state.gone = false;

  if (!state.identity?.conversationId && state.outbox.length === 0) {
    const { agrees_to_texts, ...visitor }: ContactInput = event.visitor ?? state.identity?.visitor ?? {};
    state.identity = { token: state.identity?.token ?? current.token(), conversationId: null, visitor };
    if (agrees_to_texts || visitor.sms_consent) {
      state.identity.given = event.visitor;
    }
    if (visitor.sms_consent !== undefined) {
      state.identity.asked = true;
    }
  }

  requeue(current);
  updatePending(current, () => true, { foreign: false });
  const { clientId, body, urgent, notUrgent, files } = event;
  enqueue(current, toPending({ clientId, body, urgent, notUrgent, files, writtenAt: current.now }, false));

  if (state.connection === "off") {
    connect(current);
  }
  sendNext(current);
}

/** Drops the visitor's state and unsent messages, since someone else may use the device next. */
function handleLeave(current: Step): void {
  disconnect(current);
  for (const name of ["ack", "resend", "adopt", "typing", "contact"] as const) {
    current.effects.push({ type: "cancel", name });
  }
  const { info, paused } = current.state;
  current.state = { ...INITIAL_STATE, info, paused };
}

function handleStored(current: Step, event: Extract<ChatEvent, { type: "stored" }>): void {
  const { identity } = current.state;
  if (event.conversationId && identity && identity.conversationId === null) {
    current.state.identity = { ...identity, conversationId: event.conversationId };
    current.state.historyUpTo = 0;
    flushContact(current);
    connect(current);
  }
  settle(current, event.message);
  watchGap(current);
}

function handleSendFailure(current: Step, clientId: string, failure: RequestFailure): void {
  if (failure.kind === "unreachable") {
    scheduleRetry(current, clientId, failure.retryAfterMs);
  } else if (failure.kind === "refused") {
    handleRejection(current, clientId, failure);
  } else if (failure.kind === "expired") {
    rollOver(current);
  } else {
    abandonConversation(current);
  }
}

function handleTimer(current: Step, name: TimerName): void {
  const { state } = current;
  switch (name) {
    case "reconnect":
      return connect(current);
    case "welcome":
    case "ack":
      return reconnect(current);
    case "stable":
      state.failures = 0;
      return;
    case "resend":
      return resend(current);
    case "adopt":
      updatePending(current, () => true, { foreign: false });
      return sendNext(current);
    case "contact":
      return syncContact(current);
    case "gap":
      if (hasGap(state.timeline)) {
        reconnect(current);
      }
      return;
    case "typing":
      state.agentTyping = false;
  }
}

/** After a network change or system sleep, the socket may be dead but still look open. */
function handleWake(current: Step): void {
  if (current.state.connection === "live") {
    disconnect(current);
  }
  if (current.state.connection === "waiting") {
    current.state.connection = "off";
  }
  flushContact(current);
  connect(current);
  requeue(current);
  sendNext(current);
}
