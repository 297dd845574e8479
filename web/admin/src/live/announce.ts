/**
 * Notifies the user of waiting chats, assignments, offers, and follow-up reminders. Fires in one tab only, and not
 * again until a teammate has viewed the chat.
 */
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import type { Conversation, FollowUp } from "../api/types.ts";
import { hasSound } from "../app/sound.ts";
import { flat, needsLook } from "../conversations/lists.ts";
import { nameOf } from "../conversations/name.ts";
import { listQuery } from "../conversations/queries.ts";
import { handedTo, insteadOfPreview } from "../features/inbox/words.ts";
import { toast } from "../ui/toast.tsx";
import { playChime } from "./chime.ts";
import type { Engine } from "./engine.ts";

/** All waiting chats. Shares its cache with Live Chat. */
export const waitingQuery = listQuery({ needs_answer: true, order: "waiting" });

/** Browsers block sound until a page is clicked, so untouched tabs let the others go first. */
const PATIENCE_MS = { clicked: 100, untouched: 1_500 };

interface World {
  queries: QueryClient;
  router: AnyRouter;
  engine: Engine;
  userId: string;
}

const SHOWN_MS = 30_000;
/** An offer this soon after the customer's message doesn't get a second sound. */
const AT_ONCE_MS = 5_000;
/** Assignments and offers already notified. */
const known = new Set<string>();

/** Call before updating the cached lists, which hold the chat's previous state. */
export function announce(chat: Conversation, world: World): void {
  const { id, waiting_since, seen_by_agent, offer } = chat;
  const handOver = handedTo(world.userId, chat);
  if (handOver && !known.has(handOver.id)) {
    known.add(handOver.id);
    call(chat, handOver.id, `${handOver.by.name} assigned you the chat with ${nameOf(chat)}`, world);
    return;
  }
  const before = flat(world.queries.getQueryData(waitingQuery.queryKey)).find((one) => one.id === id);
  const waitKey = `${id}:${waiting_since}:${seen_by_agent}`;
  const words = insteadOfPreview(chat) ?? chat.preview?.body ?? "";
  const offerKey = `${id}:${offer?.until}`;
  if (offer?.to.id === world.userId && !known.has(offerKey)) {
    known.add(offerKey);
    const isAtOnce = Date.now() - Date.parse(waiting_since ?? "") < AT_ONCE_MS;
    const title = `${chat.urgent_since ? "Urgent chat" : "Chat"} for you from ${nameOf(chat)}`;
    call(chat, isAtOnce ? waitKey : offerKey, title, world, words);
    return;
  }
  if (offer && offer.to.id !== world.userId && before?.offer?.to.id === world.userId)
    toast({ title: `Now offered to ${offer.to.name}`, text: `Chat with ${nameOf(chat)}` });
  if (needsLook(chat, before)) ring(chat, waitKey, words, world);
}

/** Longer timeouts (about 24 days) overflow and fire immediately. */
const TIMER_MAX_MS = 2 ** 31;

/** Follow-ups not yet due when this page loaded them. Overdue ones only appear in the list. */
const awaited = new Set<string>();

/** Schedules a reminder for each follow-up. Returns a cancel function. */
export function watchFollowUps(followUps: readonly FollowUp[], world: World): () => void {
  const timers = followUps.flatMap(({ conversation: chat, due_at }) => {
    const key = `${chat.id}:${due_at}`;
    const left = Date.parse(due_at) - Date.now();
    if (left > 0) awaited.add(key);
    const remind = () =>
      awaited.delete(key) && call(chat, key, `Reminder: follow up with ${nameOf(chat)}`, world);
    return left < TIMER_MAX_MS ? [setTimeout(remind, left)] : [];
  });
  return () => timers.forEach(clearTimeout);
}

const isOnScreen = ({ id }: Conversation, { engine }: World) =>
  engine.state.lookingAt === id && document.hasFocus();

const opener =
  ({ id }: Conversation, { router }: World) =>
  () =>
    void router.navigate({ to: "/inbox/$id", params: { id } });

/** For events directed at this user. */
function call(chat: Conversation, key: string, title: string, world: World, text = ""): void {
  const action = { label: "Open", run: opener(chat, world) };
  toast({ title, text, ...(!isOnScreen(chat, world) && { action, timeoutMs: SHOWN_MS }) });
  ring(chat, key, text ? `For you: ${text}` : title, world);
}

function ring(chat: Conversation, key: string, body: string, world: World): void {
  const isSeen = isOnScreen(chat, world);
  const tell = async () => {
    if (isSeen) return;
    await import("../features/phone/notify.ts")
      .then(({ notify }) => notify(world.userId, chat, body, opener(chat, world)))
      .catch(() => undefined);
    if (hasSound()) playChime();
  };
  const patience = navigator.userActivation?.hasBeenActive === false ? "untouched" : "clicked";
  setTimeout(() => void inOneTab(`deskbell:told:${key}`, tell), isSeen ? 0 : PATIENCE_MS[patience]);
}

/** The winning tab holds the lock until it closes. Web Locks require HTTPS. */
async function inOneTab(name: string, run: () => void): Promise<void> {
  if (!navigator.locks) return run();
  await navigator.locks.request(name, { ifAvailable: true }, (lock) => {
    if (!lock) return undefined;
    run();
    return new Promise<never>(() => undefined);
  });
}
