/** Conversation actions. Each updates the cache with the server's response. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Assign, Conversation, EditContact, Outcome } from "@deskbell/core/api/types.ts";
import { type Command, ERROR_TITLES, perform } from "@deskbell/core/conversations/commands.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { type ConversationPages, findNextWaiting } from "@deskbell/core/conversations/filter-and-sort.ts";
import { OUTCOME_LABELS, OUTCOMES } from "@deskbell/core/conversations/outcomes.ts";
import { assigneeName } from "@deskbell/core/conversations/strings.ts";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { api, unwrap } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { suspendTyping } from "../../app/shortcuts.ts";
import { purgeConversation, updateConversation } from "../../live/cache-updates.ts";
import { toast, toastError } from "../../ui/toast.tsx";

const UNDO_TIMEOUT_MS = 10_000;

export interface ChatActions {
  claim: (conversation: Conversation) => void;
  assign: (conversation: Conversation, to: Assign, onAssigned: () => void) => void;
  editJobDetails: (conversation: Conversation, details: string) => Promise<void>;
  setOutcome: (conversation: Conversation, outcome: Outcome | null) => void;
  /** Marks the chat as not needing a reply. */
  markNoReplyNeeded: (conversation: Conversation) => void;
  markUrgent: (conversation: Conversation) => void;
  markNotUrgent: (conversation: Conversation) => void;
  /** Gives up an emergency, and alerts everyone else. */
  pass: (conversation: Conversation) => void;
  logCall: (conversation: Conversation, spoke: boolean, onLogged?: () => void) => void;
  /** Sends a text to the customer now instead of in the morning. */
  sendNow: (conversation: Conversation) => void;
  editContact: (conversation: Conversation, change: EditContact) => Promise<void>;
  /** `ask: false` skips the rating prompt. */
  close: (conversation: Conversation, options?: { ask: boolean; outcome?: Outcome | null }) => void;
  reopen: (conversation: Conversation) => void;
  /** Closes the chat until a teammate reopens it, even if the customer writes again. */
  block: (conversation: Conversation) => Promise<void>;
  recordConsent: (conversation: Conversation) => Promise<void>;
  stopTexting: (conversation: Conversation) => Promise<void>;
  /** Permanently deletes the chat and its data. If `others` isn't empty, also deletes the customer's other chats. */
  remove: (conversation: Conversation, others: readonly Conversation[]) => Promise<void>;
  /** Invalidates texted links to this chat, for example after a phone is lost. */
  revokeLinks: (conversation: Conversation) => void;
  busy: boolean;
}

interface Action {
  id: string;
  command: Command;
  confirmation?: { title: string; text?: string };
}

const PASSED = { title: "Passed to the team", text: "Alerts continue until someone claims the chat." };
const ALREADY_PASSED = {
  title: "Already passed to the team",
  text: "No new alert was sent. The repeats continue until someone claims the chat.",
};

export function useChatActions(): ChatActions {
  const queries = useQueryClient();
  const me = useMe();
  const router = useRouter();

  const open = (id: string) => void router.navigate({ to: "/inbox/$id", params: { id }, search: true });
  const updateCache = (conversation: Conversation) => {
    queries.setQueryData(["conversation", conversation.id], conversation);
    updateConversation(queries, conversation, me.id);
    void queries.invalidateQueries({ queryKey: ["timeline", conversation.id] });
  };

  const { mutate, isPending } = useMutation({
    mutationFn: ({ id, command }: Action) => perform(api, id, command),
    // Handled here because the caller may unmount before the response arrives.
    onSuccess: (conversation, { command, confirmation }) => {
      updateCache(conversation);
      if (confirmation) {
        toast(confirmation);
      }

      const assignee = conversation.assignee?.id === me.id ? null : assigneeName(conversation);
      if (command.do === "assign" && assignee) {
        toast({ title: `Assigned to ${assignee}` });
      }

      if (command.do !== "close") {
        return;
      }
      confirmClosed(conversation);

      const lists = queries.getQueriesData<ConversationPages>({
        queryKey: ["conversations"],
        type: "active",
      });
      const next = findNextWaiting(
        lists.map(([, list]) => list),
        conversation.id,
      );
      if (!next || !router.state.location.pathname.endsWith(conversation.id)) {
        return;
      }

      suspendTyping();
      open(next.id);
    },
    onError: (error, { id, command }) => {
      void queries.invalidateQueries({ queryKey: ["conversation", id] });
      if (Problem.is(error, "already_claimed")) {
        toast({ title: "Already claimed", text: error.message });
      } else {
        toastError(ERROR_TITLES[command.do], error);
      }
    },
  });

  const revoking = useMutation({
    mutationFn: (id: string) =>
      unwrap(api.DELETE("/api/v1/conversations/{id}/links", { params: { path: { id } } })),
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
    for (const deletedId of [id, ...others.map((other) => other.id)]) {
      purgeConversation(queries, deletedId, me.id);
    }
  };

  const reopen = ({ id }: Conversation) => mutate({ id, command: { do: "reopen" } });
  const outcomeChoices = (conversation: Conversation) =>
    OUTCOMES.map((outcome) => {
      const label = OUTCOME_LABELS[outcome];
      const confirmation = { title: `Chat with ${customerName(conversation)} marked “${label}”` };
      return {
        label,
        run: () => mutate({ id: conversation.id, command: { do: "setOutcome", outcome }, confirmation }),
      };
    });
  const confirmClosed = (conversation: Conversation) =>
    toast({
      title: `Chat with ${customerName(conversation)} closed`,
      choices: conversation.outcome ? [] : outcomeChoices(conversation),
      action: {
        label: "Undo",
        run: () => {
          reopen(conversation);
          open(conversation.id);
        },
      },
      timeoutMs: UNDO_TIMEOUT_MS,
    });

  return {
    claim: ({ id }) => mutate({ id, command: { do: "claim" } }),
    assign: ({ id }, to, onAssigned) =>
      mutate({ id, command: { do: "assign", to } }, { onSuccess: onAssigned }),
    editJobDetails: async ({ id }, job_details) => {
      const request = { params: { path: { id } }, body: { job_details } };
      updateCache(await unwrap(api.PUT("/api/v1/conversations/{id}/job-details", request)));
    },
    setOutcome: ({ id }, outcome) => mutate({ id, command: { do: "setOutcome", outcome } }),
    reopen,
    markNoReplyNeeded: ({ id, last_seq }) =>
      mutate({ id, command: { do: "markNoReplyNeeded", seen: last_seq } }),
    markUrgent: ({ id }) => mutate({ id, command: { do: "markUrgent" } }),
    markNotUrgent: ({ id, last_seq }) => mutate({ id, command: { do: "markNotUrgent", seen: last_seq } }),
    pass: ({ id, passed }) =>
      mutate({ id, command: { do: "pass" }, confirmation: passed ? ALREADY_PASSED : PASSED }),
    close: ({ id, last_seq }, options) =>
      mutate({ id, command: { do: "close", seen: last_seq, ...options } }),
    logCall: ({ id, last_seq }, spoke, onLogged) =>
      mutate({ id, command: { do: "logCall", seen: last_seq, spoke } }, { onSuccess: () => onLogged?.() }),
    sendNow: ({ id }) => mutate({ id, command: { do: "sendNow" } }),
    editContact: async ({ id }, body) => {
      updateCache(
        await unwrap(api.PUT("/api/v1/conversations/{id}/contact", { params: { path: { id } }, body })),
      );
    },
    block: async ({ id }) =>
      updateCache(await unwrap(api.POST("/api/v1/conversations/{id}/block", { params: { path: { id } } }))),
    recordConsent: async ({ id }) =>
      updateCache(await unwrap(api.POST("/api/v1/conversations/{id}/consent", { params: { path: { id } } }))),
    stopTexting: async ({ id }) =>
      updateCache(
        await unwrap(api.POST("/api/v1/conversations/{id}/stop-texting", { params: { path: { id } } })),
      ),
    remove,
    revokeLinks: ({ id }) => revoking.mutate(id),
    busy: isPending,
  };
}
