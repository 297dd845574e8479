/**
 * The chat state machine: maps a state and event to the next state and effects. Pure, with time and randomness
 * injected.
 */

import {
  again,
  closed,
  connect,
  disconnect,
  forget,
  opened,
  poll,
  REACHED,
  received,
  tellSeen,
  watchGap,
} from "./connection.ts";
import { contactAnswered, contactGiven, exchangeContact, NO_CONTACT, sendGiven } from "./contact.ts";
import {
  ADOPT_AFTER_MS,
  amend,
  delayed,
  enqueue,
  holds,
  pendingFrom,
  pendingOf,
  pump,
  refused,
  requeue,
  resend,
  settle,
} from "./outbox.ts";
import type { ChatEvent, ChatState, Effect, Env, Given, Refusal, Step, TimerName } from "./state.ts";
import { EMPTY_TIMELINE, hasGap, unreadAfter } from "./timeline.ts";

const TYPING_TOLD_EVERY_MS = 3_000;

export const INITIAL: ChatState = {
  identity: null,
  timeline: EMPTY_TIMELINE,
  outbox: [],
  connection: "off",
  failures: 0,
  epoch: null,
  historyUpTo: null,
  seenByAgent: 0,
  seenByVisitor: 0,
  agentTypes: false,
  typingToldAt: 0,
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
      return recall(current, event);
    case "submitted":
      return submitted(current, event);
    case "contact_given":
      return contactGiven(current, event.given);
    case "contact_wanted":
      return exchangeContact(current);
    case "contact_answered":
      return contactAnswered(current, event.given, event.outcome);
    case "retried":
      requeue(current);
      amend(current, (one) => one.clientId === event.clientId, {
        phase: "queued",
        attempts: 0,
        foreign: false,
      });
      connect(current);
      return pump(current);
    case "left":
      return left(current);
    case "typed":
      if (state.connection !== "live" || current.now - state.typingToldAt < TYPING_TOLD_EVERY_MS) return;
      state.typingToldAt = current.now;
      current.effects.push({ type: "send", frame: { type: "typing" } });
      return;
    case "looked":
      if (unread(state) === 0 || state.seenByVisitor >= state.timeline.upTo) return;
      state.seenByVisitor = state.timeline.upTo;
      return tellSeen(current);
    case "socket_opened":
      return opened(current);
    case "socket_closed":
      if (state.connection === "connecting" || state.connection === "live") closed(current, event.code);
      return;
    case "frame":
      return received(current, event.frame);
    case "timer":
      return expired(current, event.name);
    case "stored":
    case "not_stored":
      // The response may be for a previous visitor's message.
      if (!pendingOf(current, event.clientId)) return;
      return event.type === "stored"
        ? stored(current, event)
        : notStored(current, event.clientId, event.refusal);
    case "polled":
      for (const message of event.messages) settle(current, message);
      if (event.hasMore && event.messages.length > 0) poll(current);
      else state.historyUpTo ??= state.timeline.upTo;
      if (state.connection !== "live") state.failures = REACHED;
      return;
    case "woke":
      return woke(current);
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

export function unread(state: ChatState): number {
  return unreadAfter(state.timeline, state.seenByVisitor);
}

function recall(current: Step, event: Extract<ChatEvent, { type: "restored" | "shared" }>): void {
  const { state } = current;
  const foreign = event.type === "shared";
  const { identity } = event;
  const isNews = identity?.conversationId || identity?.token !== state.identity?.token;
  if (identity && isNews && !state.identity?.conversationId) {
    // Don't carry messages from a cleared chat into this one.
    if (identity.token !== state.identity?.token)
      state.outbox = state.outbox.filter((one) => holds(event.outbox, one));
    state.identity = identity;
    state.gone = false;
    sendGiven(current);
  }
  if (foreign) state.outbox = state.outbox.filter((one) => !one.foreign || holds(event.outbox, one));
  for (const stored of event.outbox) {
    if (holds(state.outbox, stored) || holds(state.timeline.messages, stored)) continue;
    enqueue(current, pendingFrom(stored, foreign));
    if (foreign) current.effects.push({ type: "timer", name: "adopt", ms: ADOPT_AFTER_MS });
  }
  connect(current);
  pump(current);
}

function submitted(current: Step, event: Extract<ChatEvent, { type: "submitted" }>): void {
  const { state } = current;
  state.rejected = null;
  state.gone = false;
  if (!state.identity?.conversationId && state.outbox.length === 0) {
    const { agrees_to_texts, ...visitor }: Given = event.visitor ?? state.identity?.visitor ?? {};
    state.identity = { token: state.identity?.token ?? current.token(), conversationId: null, visitor };
    if (agrees_to_texts) state.identity.given = event.visitor;
  }
  requeue(current);
  amend(current, () => true, { foreign: false });
  const { clientId, body, urgent, files } = event;
  enqueue(current, pendingFrom({ clientId, body, urgent, files, writtenAt: current.now }, false));
  if (state.connection === "off") connect(current);
  pump(current);
}

/** Drops the visitor's state and unsent messages, since someone else may use the device next. */
function left(current: Step): void {
  disconnect(current);
  for (const name of ["ack", "resend", "adopt", "typing", "contact"] as const)
    current.effects.push({ type: "cancel", name });
  const { info, paused } = current.state;
  current.state = { ...INITIAL, info, paused };
}

function stored(current: Step, event: Extract<ChatEvent, { type: "stored" }>): void {
  const { identity } = current.state;
  if (event.conversationId && identity && identity.conversationId === null) {
    current.state.identity = { ...identity, conversationId: event.conversationId };
    current.state.historyUpTo = 0;
    sendGiven(current);
    connect(current);
  }
  settle(current, event.message);
  watchGap(current);
}

function notStored(current: Step, clientId: string, refusal: Refusal): void {
  if (refusal.kind === "unreachable") delayed(current, clientId, refusal.retryAfterMs);
  else if (refusal.kind === "refused") refused(current, clientId, refusal);
  else forget(current);
}

function expired(current: Step, name: TimerName): void {
  const { state } = current;
  switch (name) {
    case "reconnect":
      return connect(current);
    case "welcome":
    case "ack":
      return again(current);
    case "stable":
      state.failures = 0;
      return;
    case "resend":
      return resend(current);
    case "adopt":
      amend(current, () => true, { foreign: false });
      return pump(current);
    case "contact":
      return exchangeContact(current);
    case "gap":
      if (hasGap(state.timeline)) again(current);
      return;
    case "typing":
      state.agentTypes = false;
  }
}

/** After a network change or system sleep, the socket may be dead but still look open. */
function woke(current: Step): void {
  if (current.state.connection === "live") disconnect(current);
  if (current.state.connection === "waiting") current.state.connection = "off";
  sendGiven(current);
  connect(current);
  requeue(current);
  pump(current);
}
