/** Conversation actions. Each updates the cache with the server's response. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { Assign, Conversation, EditContact } from "../../api/types.ts";
import { useMe } from "../../app/session.ts";
import { holdTyping } from "../../app/shortcuts.ts";
import { nextToAnswer, type Pages } from "../../conversations/lists.ts";
import { nameOf } from "../../conversations/name.ts";
import { forget, learn } from "../../live/news.ts";
import { toast, toastError } from "../../ui/toast.tsx";
import { keeperOf } from "./words.ts";

const UNDO_MS = 10_000;

export interface Actions {
  claim: (conversation: Conversation) => void;
  assign: (conversation: Conversation, to: Assign) => void;
  /** Marks the chat as not needing a reply. */
  endWait: (conversation: Conversation) => void;
  /** Sends a text to the customer now instead of in the morning. */
  sendNow: (conversation: Conversation) => void;
  editContact: (conversation: Conversation, change: EditContact) => Promise<void>;
  /** `ask: false` skips the rating prompt. */
  close: (conversation: Conversation, options?: { ask: boolean }) => void;
  reopen: (conversation: Conversation) => void;
  /** Closes the chat until a teammate reopens it, even if the customer writes again. */
  block: (conversation: Conversation) => Promise<void>;
  /** Permanently deletes the chat and its data. If `others` isn't empty, also deletes the customer's other chats. */
  remove: (conversation: Conversation, others: readonly Conversation[]) => Promise<void>;
  /** Invalidates texted links to this chat, for example after a phone is lost. */
  revokeLinks: (conversation: Conversation) => void;
  busy: boolean;
}

type Verb =
  | { do: "claim" | "reopen" | "sendNow" }
  /** `seen` is the sequence number of the last message displayed. */
  | { do: "endWait" | "close"; seen: number; ask?: boolean }
  | { do: "assign"; to: Assign };

async function perform(id: string, verb: Verb): Promise<Conversation> {
  const params = { path: { id } };
  switch (verb.do) {
    case "claim":
      return the<Conversation>(api.POST("/api/v1/conversations/{id}/claim", { params }));
    case "endWait":
      return the<Conversation>(
        api.POST("/api/v1/conversations/{id}/end-wait", {
          params: { ...params, query: { seen: verb.seen } },
        }),
      );
    case "close":
      return the<Conversation>(
        api.POST("/api/v1/conversations/{id}/close", {
          params: { ...params, query: { seen: verb.seen, ...(verb.ask === false && { ask: false }) } },
        }),
      );
    case "sendNow":
      return the<Conversation>(api.POST("/api/v1/conversations/{id}/send-now", { params }));
    case "reopen":
      return the<Conversation>(api.POST("/api/v1/conversations/{id}/reopen", { params }));
    case "assign":
      return the<Conversation>(api.POST("/api/v1/conversations/{id}/assign", { params, body: verb.to }));
  }
}

const FAILED = {
  claim: "Couldn't claim the chat",
  endWait: "Couldn't mark the chat as replied",
  sendNow: "Couldn't send the text now",
  close: "Couldn't close the chat",
  reopen: "Couldn't reopen the chat",
  assign: "Couldn't assign the chat",
};

export function useActions(): Actions {
  const queries = useQueryClient();
  const me = useMe();
  const router = useRouter();
  const open = (id: string) => void router.navigate({ to: "/inbox/$id", params: { id }, search: true });
  const show = (conversation: Conversation) => {
    queries.setQueryData(["conversation", conversation.id], conversation);
    learn(queries, conversation, me.id);
    void queries.invalidateQueries({ queryKey: ["timeline", conversation.id] });
  };
  const { mutate, isPending } = useMutation({
    mutationFn: ({ id, verb }: { id: string; verb: Verb }) => perform(id, verb),
    // Handled here because the caller may unmount before the response arrives.
    onSuccess: (conversation, { verb }) => {
      show(conversation);
      const keeper = conversation.assignee?.id === me.id ? null : keeperOf(conversation);
      if (verb.do === "assign" && keeper) toast({ title: `Assigned to ${keeper}` });
      if (verb.do !== "close") return;
      offerUndo(conversation);
      const lists = queries.getQueriesData<Pages>({ queryKey: ["conversations"], type: "active" });
      const next = nextToAnswer(
        lists.map(([, list]) => list),
        conversation.id,
      );
      if (!next || !router.state.location.pathname.endsWith(conversation.id)) return;
      holdTyping();
      open(next.id);
    },
    onError: (error, { id, verb }) => {
      void queries.invalidateQueries({ queryKey: ["conversation", id] });
      if (Problem.is(error, "already_claimed")) toast({ title: "Already claimed", text: error.message });
      else toastError(FAILED[verb.do], error);
    },
  });
  const revoking = useMutation({
    mutationFn: (id: string) =>
      the(api.DELETE("/api/v1/conversations/{id}/links", { params: { path: { id } } })),
    onSuccess: (_, id) => {
      void queries.invalidateQueries({ queryKey: ["timeline", id] });
      toast({ title: "Chat links revoked", text: "The next text will include a new link." });
    },
    onError: (error) => toastError("Couldn't revoke the links", error),
  });
  const remove = async ({ id }: Conversation, others: readonly Conversation[]) => {
    const query = { same_customer: others.length > 0 };
    await api.DELETE("/api/v1/conversations/{id}", { params: { path: { id }, query } });
    await router.navigate({ to: "/inbox", search: true });
    for (const gone of [id, ...others.map((other) => other.id)]) forget(queries, gone, me.id);
  };
  const reopen = ({ id }: Conversation) => mutate({ id, verb: { do: "reopen" } });
  const offerUndo = (conversation: Conversation) =>
    toast({
      title: `Chat with ${nameOf(conversation)} closed`,
      action: {
        label: "Undo",
        run: () => {
          reopen(conversation);
          open(conversation.id);
        },
      },
      timeoutMs: UNDO_MS,
    });
  return {
    claim: ({ id }) => mutate({ id, verb: { do: "claim" } }),
    assign: ({ id }, to) => mutate({ id, verb: { do: "assign", to } }),
    reopen,
    endWait: ({ id, last_seq }) => mutate({ id, verb: { do: "endWait", seen: last_seq } }),
    close: ({ id, last_seq }, options) => mutate({ id, verb: { do: "close", seen: last_seq, ...options } }),
    sendNow: ({ id }) => mutate({ id, verb: { do: "sendNow" } }),
    editContact: async ({ id }, body) => {
      show(await the(api.PUT("/api/v1/conversations/{id}/contact", { params: { path: { id } }, body })));
    },
    block: async ({ id }) =>
      show(await the(api.POST("/api/v1/conversations/{id}/block", { params: { path: { id } } }))),
    remove,
    revokeLinks: ({ id }) => revoking.mutate(id),
    busy: isPending,
  };
}
