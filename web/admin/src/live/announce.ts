/** Tells of chats that begin to need an answer: in one tab, and once until somebody of the company has looked. */
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import type { Conversation } from "../api/types.ts";
import { hasSound, notifications } from "../app/alerts.ts";
import { listQuery } from "../features/inbox/data.ts";
import { flat, needsLook } from "../features/inbox/lists.ts";
import { nameOf, notReached } from "../features/inbox/words.ts";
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
}

/** To be called before the lists know how the chat is now. */
export function announce(chat: Conversation, { queries, router, engine }: World): void {
  const { id, waiting_since, seen_by_agent } = chat;
  const waiting = flat(queries.getQueryData(waitingQuery.queryKey));
  const before = waiting.find((one) => one.id === id);
  if (!needsLook(chat, before)) return;
  const isOnScreen = engine.state.lookingAt === id && document.hasFocus();
  const tell = () => {
    if (isOnScreen) return;
    const open = () => void router.navigate({ to: "/inbox/$id", params: { id } });
    if (notifications() === "on") notify(chat, open);
    if (hasSound()) playChime();
  };
  const patience = navigator.userActivation?.hasBeenActive === false ? "untouched" : "clicked";
  const call = `deskbell:told:${id}:${waiting_since}:${seen_by_agent}`;
  setTimeout(() => void inOneTab(call, tell), isOnScreen ? 0 : PATIENCE_MS[patience]);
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

function notify(chat: Conversation, open: () => void): void {
  const title = `${chat.urgent_since ? "Urgent: " : ""}${nameOf(chat)}`;
  const body = notReached(chat) ?? chat.preview?.body ?? "";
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
