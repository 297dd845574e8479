/** Tells of chats that begin to need an answer, or are handed to oneself: in one tab, and once until somebody of the company has looked. */
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import type { Conversation } from "../api/types.ts";
import { hasSound, notifications } from "../app/alerts.ts";
import { flat, needsLook } from "../conversations/lists.ts";
import { nameOf } from "../conversations/name.ts";
import { listQuery } from "../conversations/queries.ts";
import { handedTo, notReached } from "../features/inbox/words.ts";
import { toast } from "../ui/toast.tsx";
import { playChime } from "./chime.ts";
import type { Engine } from "./engine.ts";

/** Everybody who waits; the same list as in Live Chat. */
export const waitingQuery = listQuery({ needs_answer: true, order: "waiting" });

/** Browsers let a page make a sound only after a click in it: one without leaves the others time to be first. */
const PATIENCE_MS = { clicked: 100, untouched: 1_500 };

interface World {
  queries: QueryClient;
  router: AnyRouter;
  engine: Engine;
  userId: string;
}

const HAND_OVER_SHOWN_MS = 30_000;
const knownHandOvers = new Set<string>();

/** To be called before the lists know how the chat is now. */
export function announce(chat: Conversation, { queries, router, engine, userId }: World): void {
  const { id, waiting_since, seen_by_agent } = chat;
  const isOnScreen = engine.state.lookingAt === id && document.hasFocus();
  const open = () => void router.navigate({ to: "/inbox/$id", params: { id } });
  const ring = (call: string, body: string) => {
    const tell = () => {
      if (isOnScreen) return;
      if (notifications() === "on") notify(chat, body, open);
      if (hasSound()) playChime();
    };
    const patience = navigator.userActivation?.hasBeenActive === false ? "untouched" : "clicked";
    setTimeout(() => void inOneTab(`deskbell:told:${call}`, tell), isOnScreen ? 0 : PATIENCE_MS[patience]);
  };
  const handOver = handedTo(userId, chat);
  if (handOver && !knownHandOvers.has(handOver.id)) {
    knownHandOvers.add(handOver.id);
    const title = `${handOver.by.name} handed you the chat with ${nameOf(chat)}`;
    toast({
      title,
      ...(!isOnScreen && { action: { label: "Open", run: open }, timeoutMs: HAND_OVER_SHOWN_MS }),
    });
    ring(handOver.id, title);
    return;
  }
  const before = flat(queries.getQueryData(waitingQuery.queryKey)).find((one) => one.id === id);
  if (needsLook(chat, before))
    ring(`${id}:${waiting_since}:${seen_by_agent}`, notReached(chat) ?? chat.preview?.body ?? "");
}

/** Whoever gets the lock keeps it for as long as the tab is open. Without https there are no locks. */
async function inOneTab(name: string, run: () => void): Promise<void> {
  if (!navigator.locks) return run();
  await navigator.locks.request(name, { ifAvailable: true }, (lock) => {
    if (!lock) return undefined;
    run();
    return new Promise<never>(() => undefined);
  });
}

function notify(chat: Conversation, body: string, open: () => void): void {
  const title = `${chat.urgent_since ? "Urgent: " : ""}${nameOf(chat)}`;
  try {
    const notification = new Notification(title, { body, tag: chat.id, icon: "/icon-192.png", silent: true });
    notification.onclick = () => {
      window.focus();
      notification.close();
      open();
    };
  } catch {
    // Chrome on Android has the class, but refuses to make one.
  }
}
