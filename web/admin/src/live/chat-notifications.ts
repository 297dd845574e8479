/**
 * Notifies the user of waiting chats, assignments, offers, and follow-up reminders. Fires in one tab only, and not
 * again until a teammate has viewed the chat.
 */

import type { Conversation, FollowUp } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { flattenPages, needsAttention } from "@deskbell/core/conversations/filter-and-sort.ts";
import { previewWarning, unseenAssignment } from "@deskbell/core/conversations/strings.ts";
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import { isSoundEnabled } from "../app/sound-preference.ts";
import { listQuery } from "../conversations/queries.ts";
import { toast } from "../ui/toast.tsx";
import { playChime } from "./chime.ts";

/** All waiting chats. Shares its cache with Live Chat. */
export const waitingQuery = listQuery({ needs_answer: true, order: "waiting" });

/** Browsers block sound until a page is clicked, so untouched tabs let the others go first. */
const NOTIFY_DELAY_MS = { clicked: 100, untouched: 1_500 };

interface NotifyContext {
  queries: QueryClient;
  router: AnyRouter;
  engine: LiveEngine;
  userId: string;
}

const TOAST_TIMEOUT_MS = 30_000;
/** An offer this soon after the customer's message doesn't get a second sound. */
const SHARED_SOUND_WINDOW_MS = 5_000;
/** Assignments and offers already notified. */
const notifiedKeys = new Set<string>();

/** Call before updating the cached lists, which hold the chat's previous state. */
export function notifyChatChange(chat: Conversation, context: NotifyContext): void {
  const { id, waiting_since, seen_by_agent, offer } = chat;

  const assignment = unseenAssignment(context.userId, chat);
  if (assignment && !notifiedKeys.has(assignment.id)) {
    notifiedKeys.add(assignment.id);
    notifyWithToast(
      chat,
      assignment.id,
      `${assignment.by.name} assigned you the chat with ${customerName(chat)}`,
      context,
    );
    return;
  }

  const before = flattenPages(context.queries.getQueryData(waitingQuery.queryKey)).find(
    (other) => other.id === id,
  );
  const waitKey = `${id}:${waiting_since}:${seen_by_agent}`;
  const preview = previewWarning(chat) ?? chat.preview?.body ?? "";

  const offerKey = `${id}:${offer?.until}`;
  if (offer?.to.id === context.userId && !notifiedKeys.has(offerKey)) {
    notifiedKeys.add(offerKey);
    const isImmediate = Date.now() - Date.parse(waiting_since ?? "") < SHARED_SOUND_WINDOW_MS;
    const title = `${chat.urgent_since ? "Urgent chat" : "Chat"} for you from ${customerName(chat)}`;
    notifyWithToast(chat, isImmediate ? waitKey : offerKey, title, context, preview);
    return;
  }

  if (offer && offer.to.id !== context.userId && before?.offer?.to.id === context.userId) {
    toast({ title: `Now offered to ${offer.to.name}`, text: `Chat with ${customerName(chat)}` });
  }
  if (needsAttention(chat, before)) {
    notifyOnce(chat, waitKey, preview, context);
  }
}

/** Longer timeouts (about 24 days) overflow and fire immediately. */
const TIMER_MAX_MS = 2 ** 31;

/** Follow-ups not yet due when this page loaded them. Overdue ones only appear in the list. */
const upcomingFollowUps = new Set<string>();

/** Schedules a reminder for each follow-up. Returns a cancel function. */
export function watchFollowUps(followUps: readonly FollowUp[], context: NotifyContext): () => void {
  const timers = followUps.flatMap(({ conversation: chat, due_at }) => {
    const key = `${chat.id}:${due_at}`;
    const remainingMs = Date.parse(due_at) - Date.now();
    if (remainingMs > 0) {
      upcomingFollowUps.add(key);
    }
    const remind = () =>
      upcomingFollowUps.delete(key) &&
      notifyWithToast(chat, key, `Reminder: follow up with ${customerName(chat)}`, context);
    return remainingMs < TIMER_MAX_MS ? [setTimeout(remind, remainingMs)] : [];
  });
  return () => timers.forEach(clearTimeout);
}

const isOnScreen = ({ id }: Conversation, { engine }: NotifyContext) =>
  engine.state.activeChatId === id && document.hasFocus();

const openChatHandler =
  ({ id }: Conversation, { router }: NotifyContext) =>
  () =>
    void router.navigate({ to: "/inbox/$id", params: { id } });

/** For events directed at this user. */
function notifyWithToast(
  chat: Conversation,
  key: string,
  title: string,
  context: NotifyContext,
  text = "",
): void {
  const action = { label: "Open", run: openChatHandler(chat, context) };
  toast({ title, text, ...(!isOnScreen(chat, context) && { action, timeoutMs: TOAST_TIMEOUT_MS }) });
  notifyOnce(chat, key, text ? `For you: ${text}` : title, context);
}

function notifyOnce(chat: Conversation, key: string, body: string, context: NotifyContext): void {
  const isSeen = isOnScreen(chat, context);
  const show = async () => {
    if (isSeen) {
      return;
    }
    await import("../features/push-notifications/local-notification.ts")
      .then(({ notify }) => notify(context.userId, chat, body, openChatHandler(chat, context)))
      .catch(() => undefined);
    if (isSoundEnabled()) {
      playChime();
    }
  };
  const activation = navigator.userActivation?.hasBeenActive === false ? "untouched" : "clicked";
  setTimeout(() => void runInOneTab(`deskbell:told:${key}`, show), isSeen ? 0 : NOTIFY_DELAY_MS[activation]);
}

/** The winning tab holds the lock until it closes. Web Locks require HTTPS. */
async function runInOneTab(name: string, run: () => void): Promise<void> {
  if (!navigator.locks) {
    return run();
  }
  await navigator.locks.request(name, { ifAvailable: true }, (lock) => {
    if (!lock) {
      return undefined;
    }
    run();
    return new Promise<never>(() => undefined);
  });
}
