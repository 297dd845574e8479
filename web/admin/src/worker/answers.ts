/** Sends queued replies when the network returns and no page is visible. */

import { Problem } from "../api/problem.ts";
import { SEND_LOCK } from "../live/state.ts";
import { clear, rowsOf, transact, type Unsent } from "../offline/database.ts";
import { sendChecked } from "../offline/send.ts";
import { toldOf } from "../offline/words.ts";
import { withNotificationLock } from "./notification-lock.ts";
import { ICON, type Target } from "./push.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;

/** Throwing makes the browser retry the sync later. */
export async function sendAll(): Promise<void> {
  const windows = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  if (windows.some(({ visibilityState }) => visibilityState === "visible")) return;
  await worker.navigator.locks.request(SEND_LOCK, { ifAvailable: true }, async (lock) => {
    if (!lock) throw new Error("another tab holds the send lock");
    const answers = (await rowsOf("answers")).sort((one, next) => one.writtenAt - next.writtenAt);
    const chats = [...new Set(answers.map(({ conversationId }) => conversationId))];
    const ends = await Promise.allSettled(
      chats.map((chat) => sendInOrder(answers.filter(({ conversationId }) => conversationId === chat))),
    );
    if (ends.some(({ status }) => status === "rejected")) throw new Error("some replies are still pending");
  });
}

/** The page keeps its own copy of each reply until the server confirms it, and reports rejections. */
async function sendInOrder(answers: readonly Unsent[]): Promise<void> {
  for (const answer of answers) {
    if (answer.meanwhile) return;
    try {
      const end = await sendChecked(answer, answer.userId);
      if ("upTo" in end) return await alert(answer, `${toldOf(end, answer.to)} Tap to review your reply.`);
      await transact("answers", (store) => store.delete(answer.clientId));
    } catch (error) {
      if (!Problem.is(error) || error.isPassing) throw error;
      if (error.code === "other_user") return;
      if (error.status === 401) return askToLogIn(answer);
    }
  }
}

async function askToLogIn(answer: Unsent): Promise<void> {
  await clear("account", "chats");
  await alert(answer, `Log in to send your reply to ${answer.to ?? "a customer"}.`);
}

/** If notifications are blocked, the page shows the problem when it's next opened. */
async function alert({ conversationId: id }: Unsent, body: string): Promise<void> {
  const data: Target = { path: `/inbox/${id}`, chat: id };
  const options = { body, tag: `answer-${id}`, icon: ICON, data };
  await withNotificationLock(() => worker.registration.showNotification("Reply not sent", options)).catch(
    () => undefined,
  );
}
