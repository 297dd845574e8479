/** Sends queued replies when the network returns and no page is visible. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { sendQueuedReply } from "@deskbell/core/live/send-queued-reply.ts";
import { SEND_LOCK } from "@deskbell/core/live/state.ts";
import { describeReplyConflict } from "@deskbell/core/live/strings.ts";
import { clearStores, getAllRows, transact, type UnsentReply } from "../offline/database.ts";
import { withNotificationLock } from "./notification-lock.ts";
import { ICON, type NotificationData } from "./push-payload.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;

/** Throwing makes the browser retry the sync later. */
export async function sendQueuedReplies(): Promise<void> {
  const windows = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  if (windows.some(({ visibilityState }) => visibilityState === "visible")) {
    return;
  }

  await worker.navigator.locks.request(SEND_LOCK, { ifAvailable: true }, async (lock) => {
    if (!lock) {
      throw new Error("another tab holds the send lock");
    }

    const replies = (await getAllRows("answers")).sort((a, b) => a.writtenAt - b.writtenAt);
    const chats = [...new Set(replies.map(({ conversationId }) => conversationId))];
    const results = await Promise.allSettled(
      chats.map((chat) => sendInOrder(replies.filter(({ conversationId }) => conversationId === chat))),
    );

    if (results.some(({ status }) => status === "rejected")) {
      throw new Error("some replies are still pending");
    }
  });
}

/** The page keeps its own copy of each reply until the server confirms it, and reports rejections. */
async function sendInOrder(replies: readonly UnsentReply[]): Promise<void> {
  for (const reply of replies) {
    if (reply.meanwhile) {
      return;
    }

    try {
      const result = await sendQueuedReply(reply, reply.userId);
      if ("upTo" in result) {
        return await notifyUnsent(
          reply,
          `${describeReplyConflict(result, reply.to)} Tap to review your reply.`,
        );
      }
      await transact("answers", (store) => store.delete(reply.clientId));
    } catch (error) {
      if (!Problem.is(error) || error.isTransient) {
        throw error;
      }
      if (error.code === "other_user") {
        return;
      }
      if (error.status === 401) {
        return promptLogin(reply);
      }
    }
  }
}

async function promptLogin(reply: UnsentReply): Promise<void> {
  await clearStores("account", "chats");
  await notifyUnsent(reply, `Log in to send your reply to ${reply.to ?? "a customer"}.`);
}

/** If notifications are blocked, the page shows the problem when it's next opened. */
async function notifyUnsent({ conversationId: id }: UnsentReply, body: string): Promise<void> {
  const data: NotificationData = { path: `/inbox/${id}`, chat: id };
  const options = { body, tag: `answer-${id}`, icon: ICON, data };
  await withNotificationLock(() => worker.registration.showNotification("Reply not sent", options)).catch(
    () => undefined,
  );
}
