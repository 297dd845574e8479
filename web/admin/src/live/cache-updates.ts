/** Applies socket updates to the query cache. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import type { LiveUpdate } from "@deskbell/core/live/engine.ts";
import { cacheConversation, invalidate } from "@deskbell/core/live/stale-responses.ts";
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import { redirectToLogin } from "../app/session-expiry.ts";
import { loadOffline } from "../offline/lazy.ts";
import { getAttachmentStore } from "./attachment-store.ts";

interface UpdateContext {
  queries: QueryClient;
  router: AnyRouter;
  userId: string;
}

export function applyLiveUpdate(update: LiveUpdate, context: UpdateContext): void {
  const { queries } = context;
  switch (update.type) {
    case "reread":
      invalidate(queries, ["conversations"]);
      invalidate(queries, ["counts"]);
      invalidate(queries, ["follow-ups"]);
      invalidate(queries, ["conversation"]);
      invalidate(queries, ["same-customer"]);
      return invalidate(queries, ["timeline"]);
    case "changed": {
      const { id } = update.conversation;
      const cached = queries.getQueryData(["conversation", id]);
      updateConversation(queries, update.conversation, context.userId);
      // An unchanged conversation is the only signal of a transcript. The cache keeps the same object for equal data.
      if (cached && cached === queries.getQueryData(["conversation", id])) {
        invalidate(queries, ["timeline", id]);
      }
      return;
    }
    case "announced":
      return getAttachmentStore(context.userId).setStage(update.fileIds, "announced");
    case "deleted":
      return purgeConversation(queries, update.conversationId, context.userId);
    case "noted":
      return invalidate(queries, ["timeline", update.conversationId]);
    case "delivered":
      if (update.conversationId) {
        invalidate(queries, ["timeline", update.conversationId]);
        // Only this frame reports the delivery status of texts to the customer.
        invalidate(queries, ["conversation", update.conversationId]);
      }
      invalidate(queries, ["test", update.eventId]);
      // A rejected delivery may have stopped a recipient's texts.
      invalidate(queries, ["recipients"]);
      return invalidate(queries, ["deliveries"]);
    case "people":
      invalidate(queries, ["routing"]);
      invalidate(queries, ["duty"]);
      return invalidate(queries, ["recipients"]);
    case "expired":
      return void redirectToLogin(context.router, queries);
  }
}

/** Caches a conversation and invalidates the queries that depend on it. */
export function updateConversation(queries: QueryClient, conversation: Conversation, userId: string): void {
  const cached = queries.getQueryData<Conversation>(["conversation", conversation.id]);
  cacheConversation(queries, conversation, userId);
  invalidate(queries, ["follow-ups"]);
  invalidate(queries, ["counts"]);
  refreshListsOfOtherChats(queries, conversation.id);
  if (!cached || affectsTimeline(cached, conversation)) {
    invalidate(queries, ["timeline", conversation.id]);
  }
}

/** Removes a deleted conversation. If it's open, the refetch shows that it's gone. */
export function purgeConversation(queries: QueryClient, id: string, userId: string): void {
  getAttachmentStore(userId).purgeChat(id);
  void loadOffline().then(({ purgeCachedChat }) => purgeCachedChat(id), console.info);
  invalidate(queries, ["conversations"]);
  invalidate(queries, ["counts"]);
  invalidate(queries, ["follow-ups"]);
  invalidate(queries, ["same-customer"]);
  void queries.resetQueries({ queryKey: ["conversation", id] });
}

/** They quote the chat's first message, which may have been removed. */
function refreshListsOfOtherChats(queries: QueryClient, id: string): void {
  for (const [queryKey, chats] of queries.getQueriesData<Conversation[]>({ queryKey: ["same-customer"] })) {
    if (chats?.some((chat) => chat.id === id)) {
      void queries.invalidateQueries({ queryKey });
    }
  }
}

function affectsTimeline(before: Conversation, after: Conversation): boolean {
  return (
    before.status !== after.status ||
    (before.last_seq === after.last_seq && before.waiting_since !== after.waiting_since) ||
    before.reach?.can_text !== after.reach?.can_text ||
    before.blocked !== after.blocked ||
    before.assignee?.id !== after.assignee?.id ||
    before.taker !== after.taker ||
    before.job_details !== after.job_details ||
    before.outcome !== after.outcome
  );
}
