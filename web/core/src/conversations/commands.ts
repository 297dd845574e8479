/** Actions that change a chat's state and return the updated chat. */
import { type Api, unwrap } from "../api/client.ts";
import type { Assign, Conversation, Outcome } from "../api/types.ts";

export type Command =
  | { do: "claim" | "reopen" | "sendNow" | "markUrgent" | "pass" }
  /** `seen` is the sequence number of the last message displayed. */
  | { do: "close"; seen: number; ask?: boolean; outcome?: Outcome | null }
  | { do: "markNoReplyNeeded" | "markNotUrgent"; seen: number }
  | { do: "logCall"; seen: number; spoke: boolean }
  | { do: "setOutcome"; outcome: Outcome | null }
  | { do: "assign"; to: Assign };

export async function perform(api: Api, id: string, command: Command): Promise<Conversation> {
  const params = { path: { id } };
  switch (command.do) {
    case "claim":
      return unwrap<Conversation>(api.POST("/api/v1/conversations/{id}/claim", { params }));
    case "markNoReplyNeeded":
      return unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/end-wait", {
          params: { ...params, query: { seen: command.seen } },
        }),
      );
    case "markUrgent":
      return unwrap<Conversation>(api.POST("/api/v1/conversations/{id}/mark-urgent", { params }));
    case "markNotUrgent":
      return unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/not-urgent", {
          params: { ...params, query: { seen: command.seen } },
        }),
      );
    case "pass":
      return unwrap<Conversation>(api.POST("/api/v1/conversations/{id}/pass", { params }));
    case "close":
      // First, so that the `chat.closed` webhook has it.
      if (command.outcome !== undefined) {
        await perform(api, id, { do: "setOutcome", outcome: command.outcome });
      }
      return unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/close", {
          params: { ...params, query: { seen: command.seen, ...(command.ask === false && { ask: false }) } },
        }),
      );
    case "logCall":
      return unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/calls", {
          params,
          body: { spoke: command.spoke, seen: command.seen },
        }),
      );
    case "sendNow":
      return unwrap<Conversation>(api.POST("/api/v1/conversations/{id}/send-now", { params }));
    case "reopen":
      return unwrap<Conversation>(api.POST("/api/v1/conversations/{id}/reopen", { params }));
    case "setOutcome":
      return unwrap<Conversation>(
        api.PUT("/api/v1/conversations/{id}/outcome", { params, body: { outcome: command.outcome } }),
      );
    case "assign":
      return unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/assign", { params, body: command.to }),
      );
  }
}

export const ERROR_TITLES = {
  claim: "Couldn't claim the chat",
  markNoReplyNeeded: "Couldn't mark the chat as needing no reply",
  markUrgent: "Couldn't mark the chat as urgent",
  markNotUrgent: "Couldn't mark the chat as not urgent",
  pass: "Couldn't pass the chat to the team",
  logCall: "Couldn't log the call",
  sendNow: "Couldn't send the text now",
  close: "Couldn't close the chat",
  reopen: "Couldn't reopen the chat",
  setOutcome: "Couldn't save the outcome",
  assign: "Couldn't assign the chat",
};
