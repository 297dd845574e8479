/** A pure reducer that maps an event to the next live state and its effects. */
import { CLOSE, waitAfter } from "./backoff.ts";
import {
  amend,
  closeGap,
  closeGaps,
  GAP,
  hear,
  loaded,
  loadOlder,
  lookForFiles,
  messaged,
  notLoaded,
  open,
  readAgain,
  recalled,
  resume,
  TYPING,
  tell,
  typing,
} from "./chats.ts";
import type { ServerFrame } from "./frames.ts";
import {
  ADOPT,
  adopt,
  discard,
  enqueue,
  hearOf,
  insist,
  overtaken,
  pendingFrom,
  pump,
  RESEND,
  requeue,
  resend,
  retry,
  settle,
  unsettled,
  write,
} from "./outbox.ts";
import type { Effect, Env, LiveEvent, LiveState, Step } from "./state.ts";
import { newThread } from "./thread.ts";

const HELLO_TIMEOUT_MS = 10_000;
/** A connection that lasts this long resets the backoff. */
const STABLE_AFTER_MS = 5_000;
/** Lists are refetched periodically in case a hint is lost. */
const REREAD_EVERY_MS = 15_000;
const TYPING_TOLD_EVERY_MS = 3_000;

export function step(before: LiveState, event: LiveEvent, env: Env): { state: LiveState; effects: Effect[] } {
  const now: Step = { ...env, state: { ...before }, effects: [] };
  handle(now, event);
  return { state: now.state, effects: now.effects };
}

function handle(step: Step, event: LiveEvent): void {
  switch (event.type) {
    case "started":
      for (const stored of event.outbox) enqueue(step, pendingFrom(stored));
      step.effects.push({ type: "timer", name: "reread", ms: REREAD_EVERY_MS });
      pump(step);
      return connect(step);
    case "stopped":
      step.state.link = "off";
      return void step.effects.push({ type: "disconnect" });
    case "woke":
      return woke(step);
    case "socket_opened":
      step.effects.push({ type: "send", frame: { type: "hello" } });
      return;
    case "socket_closed":
      return closed(step, event.code);
    case "frame":
      return received(step, event.frame);
    case "timer":
      return timer(step, event.name);
    case "opened":
      return open(step, event.conversation);
    case "heard":
      return hear(step, event.conversation);
    case "looked":
      step.state.lookingAt = event.conversationId;
      return tell(step, { type: "looking", conversation_id: event.conversationId });
    case "older_wanted":
      return loadOlder(step, event.conversationId);
    case "reread":
      return resume(step, event.conversationId);
    case "loaded":
      return loaded(step, event);
    case "cut":
      step.state.asOf = event.asOf;
      return;
    case "recalled":
      return recalled(step, event.conversationId, event.messages);
    case "not_loaded":
      return notLoaded(step, event.conversationId, event.afterSeq);
    default:
      return written(step, event);
  }
}

/** Handles the user's typing, replies, and send results. */
function written(
  step: Step,
  event: Extract<LiveEvent, { clientId: string } | { type: "typed" | "written_elsewhere" }>,
): void {
  switch (event.type) {
    case "written": {
      const { type: _, ...written } = event;
      return write(step, written);
    }
    case "written_elsewhere":
      return hearOf(step, event.answer);
    case "retried":
      return retry(step, event.clientId);
    case "overtaken":
      return overtaken(step, event.clientId, event.meanwhile);
    case "insisted":
      return insist(step, event.clientId);
    case "discarded":
    case "settled_elsewhere":
      return discard(step, event.clientId);
    case "stored": {
      const known = step.state.outbox.find(({ clientId }) => clientId === event.clientId);
      return known && settle(step, known.conversationId, event.message);
    }
    case "not_stored":
      return unsettled(step, event.clientId, event.refusal);
    case "typed":
      if (step.now - step.state.typingToldAt < TYPING_TOLD_EVERY_MS) return;
      step.state.typingToldAt = step.now;
      return tell(step, { type: "typing", conversation_id: event.conversationId });
  }
}

function received(step: Step, frame: ServerFrame): void {
  switch (frame.type) {
    case "welcome":
      return welcomed(step, frame);
    case "conversation":
      step.effects.push({ type: "changed", conversation: frame.conversation });
      return hear(step, frame.conversation);
    case "deleted":
      step.effects.push({ type: "deleted", conversationId: frame.conversation_id });
      return;
    case "message":
      return messaged(step, frame.conversation_id, frame.message);
    case "file":
      return readAgain(step, frame.conversation_id, ({ seq }) => seq === frame.seq);
    case "typing":
      if (frame.author === "visitor") return typing(step, frame.conversation_id, { visitorTypes: true });
      if (frame.agent?.id === step.state.me) return;
      return typing(step, frame.conversation_id, { agentTypes: frame.agent ?? null });
    case "seen":
      return seen(step, frame);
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

function seen(
  step: Step,
  { conversation_id: id, author, seq }: Extract<ServerFrame, { type: "seen" }>,
): void {
  const thread = step.state.threads[id];
  if (!thread) return;
  if (author === "visitor") amend(step, id, { seenByVisitor: Math.max(thread.seenByVisitor, seq) });
  else amend(step, id, { seenByAgent: Math.max(thread.seenByAgent, seq) });
}

function connect(step: Step): void {
  step.state.link = "connecting";
  step.effects.push({ type: "connect" }, { type: "timer", name: "hello", ms: HELLO_TIMEOUT_MS });
}

function welcomed(step: Step, frame: Extract<ServerFrame, { type: "welcome" }>): void {
  const { epoch } = frame;
  step.state.link = "live";
  step.state.me = frame.me.id;
  const restored = step.state.epoch !== null && step.state.epoch !== epoch;
  step.state.epoch = epoch;
  if (restored) for (const id of step.state.recent) amend(step, id, newThread(0));
  step.effects.push({ type: "cancel", name: "hello" }, { type: "reread" });
  step.effects.push({ type: "timer", name: "stable", ms: STABLE_AFTER_MS });
  tell(step, { type: "looking", conversation_id: step.state.lookingAt });
  for (const id of step.state.recent) resume(step, id);
  requeue(step);
}

function closed(step: Step, code: number): void {
  if (step.state.link === "off" || step.state.link === "ended") return;
  step.effects.push({ type: "cancel", name: "hello" }, { type: "cancel", name: "stable" });
  step.state.agents = [];
  if (code === CLOSE.loggedOut) {
    step.state.link = "ended";
    return void step.effects.push({ type: "expired" });
  }
  step.state.failures += 1;
  step.state.link = "waiting";
  const ms = waitAfter(code, step.state.failures, step.random);
  step.effects.push({ type: "timer", name: "reconnect", ms });
}

function woke(step: Step): void {
  if (step.state.link === "off" || step.state.link === "ended") return;
  step.effects.push({ type: "reread" });
  if (step.state.link === "waiting") {
    step.effects.push({ type: "cancel", name: "reconnect" });
    connect(step);
  }
  requeue(step);
}

function timer(step: Step, name: string): void {
  if (name.startsWith(GAP)) return closeGap(step, name.slice(GAP.length));
  if (name.startsWith(TYPING))
    return amend(step, name.slice(TYPING.length), { visitorTypes: false, agentTypes: null });
  switch (name) {
    case "reconnect":
      return connect(step);
    case "hello":
      step.effects.push({ type: "disconnect" });
      return closed(step, 1006);
    case "stable":
      step.state.failures = 0;
      return;
    case RESEND:
      return resend(step);
    case ADOPT:
      return adopt(step);
    case "reread":
      step.effects.push({ type: "reread" }, { type: "timer", name: "reread", ms: REREAD_EVERY_MS });
      lookForFiles(step);
      return closeGaps(step);
  }
}
