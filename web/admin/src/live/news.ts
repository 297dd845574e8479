/** Applies socket updates to the query cache. */
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";
import type { Conversation } from "../api/types.ts";
import { leave } from "../app/expiry.ts";
import { offline } from "../offline/part.ts";
import type { News } from "./engine.ts";
import { filesOf } from "./kept-files.ts";
import { outdate, show } from "./late-answers.ts";

interface World {
  queries: QueryClient;
  router: AnyRouter;
  userId: string;
}

export function spread(news: News, world: World): void {
  const { queries } = world;
  switch (news.type) {
    case "reread":
      outdate(queries, ["conversations"]);
      outdate(queries, ["counts"]);
      outdate(queries, ["follow-ups"]);
      outdate(queries, ["conversation"]);
      return outdate(queries, ["timeline"]);
    case "changed": {
      const { id } = news.conversation;
      const known = queries.getQueryData(["conversation", id]);
      learn(queries, news.conversation, world.userId);
      // An unchanged conversation is the only signal of a transcript. The cache keeps the same object for equal data.
      if (known && known === queries.getQueryData(["conversation", id])) outdate(queries, ["timeline", id]);
      return;
    }
    case "announced":
      return filesOf(world.userId).move(news.fileIds, "announced");
    case "deleted":
      return forget(queries, news.conversationId, world.userId);
    case "noted":
      return outdate(queries, ["timeline", news.conversationId]);
    case "delivered":
      if (news.conversationId) {
        outdate(queries, ["timeline", news.conversationId]);
        // Only this frame reports the delivery status of texts to the customer.
        outdate(queries, ["conversation", news.conversationId]);
      }
      outdate(queries, ["test", news.eventId]);
      // A rejected delivery may have stopped a recipient's texts.
      outdate(queries, ["recipients"]);
      return outdate(queries, ["deliveries"]);
    case "people":
      outdate(queries, ["routing"]);
      outdate(queries, ["duty"]);
      return outdate(queries, ["recipients"]);
    case "expired":
      return void leave(world.router, queries);
  }
}

/** Caches a conversation and invalidates the queries that depend on it. */
export function learn(queries: QueryClient, conversation: Conversation, userId: string): void {
  const known = queries.getQueryData<Conversation>(["conversation", conversation.id]);
  show(queries, conversation, userId);
  outdate(queries, ["follow-ups"]);
  outdate(queries, ["counts"]);
  if (!known || changedHands(known, conversation)) outdate(queries, ["timeline", conversation.id]);
}

/** Removes a deleted conversation. If it's open, the refetch shows that it's gone. */
export function forget(queries: QueryClient, id: string, userId: string): void {
  filesOf(userId).forget(id);
  void offline().then(({ forgetChat }) => forgetChat(id), console.info);
  outdate(queries, ["conversations"]);
  outdate(queries, ["counts"]);
  outdate(queries, ["follow-ups"]);
  outdate(queries, ["same-customer"]);
  void queries.resetQueries({ queryKey: ["conversation", id] });
}

function changedHands(before: Conversation, after: Conversation): boolean {
  return (
    before.status !== after.status ||
    before.blocked !== after.blocked ||
    before.assignee?.id !== after.assignee?.id ||
    before.taker !== after.taker
  );
}
