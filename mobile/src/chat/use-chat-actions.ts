import type { Conversation } from "@deskbell/core/api/types.ts";
import { type Command, ERROR_TITLES, perform } from "@deskbell/core/conversations/commands.ts";
import { cacheConversation, invalidate } from "@deskbell/core/live/stale-responses.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { Linking } from "react-native";
import { errorText } from "../device/errors.ts";
import { useLive, useSession } from "../session/provider.tsx";

export type ChatActions = ReturnType<typeof useChatActions>;

export function useChatActions({ id, last_seq }: Conversation) {
  const { server, queries, account, calls } = useSession();
  const [error, setError] = useState<string | null>(null);

  const { mutate, isPending, variables } = useMutation({
    mutationFn: (command: Command) => perform(server.api, id, command),
    onMutate: () => setError(null),
    onSuccess: (chat, command) => {
      cacheConversation(queries, chat, account.userId);
      invalidate(queries, ["timeline", id]);

      if (command.do === "logCall") {
        calls.remove(id);
      }
      if (command.do === "close" && chat.status !== "closed") {
        setError("The chat is still open, because the customer sent a new message.");
      }
    },
    onError: (error, command) => {
      invalidate(queries, ["conversation", id]);
      setError(`${ERROR_TITLES[command.do]}.\n${errorText(error)}`);
    },
  });

  return {
    run: (command: Command) => mutate(command),
    running: isPending ? variables.do : null,
    /** The last message on screen. A later one keeps the chat waiting. */
    seen: useLive(({ threads }) =>
      threads[id]?.phase === "ready" ? Math.min(threads[id].upTo, last_seq) : 0,
    ),
    error,
    dismissError: () => setError(null),
    call(phoneUri: string) {
      // Saved first, because the system may close the app during the call.
      calls.set(id, Date.now());
      Linking.openURL(phoneUri).catch(() => {
        calls.remove(id);
        setError("The call wasn't started.");
      });
    },
  };
}
