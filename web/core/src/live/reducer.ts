/** A pure reducer that maps an event to the next live state and its effects. */
import { CLOSE, reconnectDelayMs } from "../../../widget/src/chat/backoff.ts";
import type { ServerFrame } from "./frames.ts";
import {
  ADOPT_TIMER,
  adopt,
  discard,
  enqueue,
  onConflict,
  onSendFailed,
  queueReply,
  RESEND_TIMER,
  requeue,
  resend,
  retry,
  sendAnyway,
  sendNext,
  settle,
  syncFromOtherTab,
  toPending,
} from "./outbox.ts";
import type { Effect, Env, LiveEvent, LiveState, ReducerStep } from "./state.ts";
import { newThread } from "./thread.ts";
import {
  closeGap,
  closeGaps,
  GAP_TIMER,
  loadOlder,
  onLoaded,
  onLoadFailed,
  onMessage,
  onTyping,
  openThread,
  pollPendingFiles,
  refetchMessages,
  resumeThread,
  sendFrame,
  showCachedMessages,
  syncConversation,
  TYPING_TIMER,
  updateThread,
} from "./thread-sync.ts";

const HELLO_TIMEOUT_MS = 10_000;
/** A connection that lasts this long resets the backoff. */
const STABLE_AFTER_MS = 5_000;
/** Lists are refetched periodically in case a hint is lost. */
const REFETCH_INTERVAL_MS = 15_000;
const TYPING_THROTTLE_MS = 3_000;

export function reduce(
  before: LiveState,
  event: LiveEvent,
  env: Env,
): { state: LiveState; effects: Effect[] } {
  const current: ReducerStep = { ...env, state: { ...before }, effects: [] };
  handle(current, event);
  return { state: current.state, effects: current.effects };
}

function handle(step: ReducerStep, event: LiveEvent): void {
  switch (event.type) {
    case "started":
      for (const stored of event.outbox) {
        enqueue(step, toPending(stored));
      }
      step.effects.push({ type: "timer", name: "reread", ms: REFETCH_INTERVAL_MS });
      sendNext(step);
      return connect(step);
    case "stopped":
      step.state.connection = "off";
      for (const id of step.state.recent) {
        updateThread(step, id, { isVisitorTyping: false, typingAgent: null });
      }
      return void step.effects.push({ type: "disconnect" });
    case "woke":
      return onWake(step);
    case "socket_opened":
      step.effects.push({ type: "send", frame: { type: "hello" } });
      return;
    case "socket_closed":
      return onSocketClosed(step, event.code);
    case "frame":
      return onFrame(step, event.frame);
    case "timer":
      return onTimer(step, event.name);
    case "opened":
      return openThread(step, event.conversation);
    case "heard":
      return syncConversation(step, event.conversation);
    case "looked":
      step.state.activeChatId = event.conversationId;
      return sendFrame(step, { type: "looking", conversation_id: event.conversationId });
    case "older_wanted":
      return loadOlder(step, event.conversationId);
    case "reread":
      return resumeThread(step, event.conversationId);
    case "loaded":
      return onLoaded(step, event);
    case "cut":
      step.state.asOf = event.asOf;
      return;
    case "recalled":
      return showCachedMessages(step, event.conversationId, event.messages);
    case "not_loaded":
      return onLoadFailed(step, event.conversationId, event.afterSeq);
    default:
      return onReplyEvent(step, event);
  }
}

/** Handles the user's typing, replies, and send results. */
function onReplyEvent(
  step: ReducerStep,
  event: Extract<LiveEvent, { clientId: string } | { type: "typed" | "written_elsewhere" }>,
): void {
  switch (event.type) {
    case "written": {
      const { type: _, ...draft } = event;
      return queueReply(step, draft);
    }
    case "written_elsewhere":
      return syncFromOtherTab(step, event.reply);
    case "retried":
      return retry(step, event.clientId);
    case "overtaken":
      return onConflict(step, event.clientId, event.meanwhile);
    case "insisted":
      return sendAnyway(step, event.clientId);
    case "discarded":
    case "settled_elsewhere":
      return discard(step, event.clientId);
    case "stored": {
      const pending = step.state.outbox.find(({ clientId }) => clientId === event.clientId);
      return pending && settle(step, pending.conversationId, event.message);
    }
    case "not_stored":
      return onSendFailed(step, event.clientId, event.failure);
    case "typed":
      if (step.now - step.state.typingSentAt < TYPING_THROTTLE_MS) {
        return;
      }
      step.state.typingSentAt = step.now;
      return sendFrame(step, { type: "typing", conversation_id: event.conversationId });
  }
}

function onFrame(step: ReducerStep, frame: ServerFrame): void {
  switch (frame.type) {
    case "welcome":
      return onWelcome(step, frame);
    case "conversation":
      step.effects.push({ type: "changed", conversation: frame.conversation });
      return syncConversation(step, frame.conversation);
    case "deleted":
      step.effects.push({ type: "deleted", conversationId: frame.conversation_id });
      return;
    case "message":
      return onMessage(step, frame.conversation_id, frame.message);
    case "file":
    case "removed":
      return refetchMessages(step, frame.conversation_id, ({ seq }) => seq === frame.seq);
    case "typing":
      if (frame.author === "visitor") {
        return onTyping(step, frame.conversation_id, { isVisitorTyping: true });
      }
      if (frame.agent?.id === step.state.me) {
        return;
      }
      return onTyping(step, frame.conversation_id, { typingAgent: frame.agent ?? null });
    case "seen":
      return onSeen(step, frame);
    case "delivery":
      step.effects.push({
        type: "delivered",
        conversationId: frame.conversation_id ?? null,
        eventId: frame.event_id,
      });
      return;
    case "note":
      step.effects.push({ type: "noted", conversationId: frame.conversation_id });
      return;
    case "people":
      step.effects.push(frame);
      return;
    case "presence":
      step.state.agents = frame.agents;
      return;
    case "error":
      return;
  }
}

function onSeen(
  step: ReducerStep,
  { conversation_id: id, author, seq }: Extract<ServerFrame, { type: "seen" }>,
): void {
  const thread = step.state.threads[id];
  if (!thread) {
    return;
  }
  if (author === "visitor") {
    updateThread(step, id, { seenByVisitor: Math.max(thread.seenByVisitor, seq) });
  } else {
    updateThread(step, id, { seenByAgent: Math.max(thread.seenByAgent, seq) });
  }
}

function connect(step: ReducerStep): void {
  step.state.connection = "connecting";
  step.effects.push({ type: "connect" }, { type: "timer", name: "hello", ms: HELLO_TIMEOUT_MS });
}

function onWelcome(step: ReducerStep, frame: Extract<ServerFrame, { type: "welcome" }>): void {
  const { epoch } = frame;
  step.state.connection = "live";
  step.state.me = frame.me.id;

  const wasRestored = step.state.epoch !== null && step.state.epoch !== epoch;
  step.state.epoch = epoch;
  if (wasRestored) {
    for (const id of step.state.recent) {
      updateThread(step, id, newThread(0));
    }
  }

  step.effects.push({ type: "cancel", name: "hello" }, { type: "reread" });
  step.effects.push({ type: "timer", name: "stable", ms: STABLE_AFTER_MS });

  sendFrame(step, { type: "looking", conversation_id: step.state.activeChatId });
  for (const id of step.state.recent) {
    resumeThread(step, id);
  }
  requeue(step);
}

function onSocketClosed(step: ReducerStep, code: number): void {
  if (step.state.connection === "off" || step.state.connection === "ended") {
    return;
  }
  step.effects.push({ type: "cancel", name: "hello" }, { type: "cancel", name: "stable" });
  step.state.agents = [];
  if (code === CLOSE.notAllowed) {
    step.state.connection = "ended";
    return void step.effects.push({ type: "expired" });
  }
  step.state.failures += 1;
  step.state.connection = "waiting";
  const ms = reconnectDelayMs(code, step.state.failures, step.random);
  step.effects.push({ type: "timer", name: "reconnect", ms });
}

function onWake(step: ReducerStep): void {
  if (step.state.connection === "off" || step.state.connection === "ended") {
    return;
  }
  step.effects.push({ type: "reread" });
  if (step.state.connection === "waiting") {
    step.effects.push({ type: "cancel", name: "reconnect" });
    connect(step);
  }
  requeue(step);
}

function onTimer(step: ReducerStep, name: string): void {
  if (name.startsWith(GAP_TIMER)) {
    return closeGap(step, name.slice(GAP_TIMER.length));
  }
  if (name.startsWith(TYPING_TIMER)) {
    return updateThread(step, name.slice(TYPING_TIMER.length), { isVisitorTyping: false, typingAgent: null });
  }

  switch (name) {
    case "reconnect":
      return connect(step);
    case "hello":
      step.effects.push({ type: "disconnect" });
      return onSocketClosed(step, 1006);
    case "stable":
      step.state.failures = 0;
      return;
    case RESEND_TIMER:
      return resend(step);
    case ADOPT_TIMER:
      return adopt(step);
    case "reread":
      step.effects.push({ type: "reread" }, { type: "timer", name: "reread", ms: REFETCH_INTERVAL_MS });
      pollPendingFiles(step);
      return closeGaps(step);
  }
}
