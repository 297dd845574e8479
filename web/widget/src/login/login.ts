/**
 * Sends the host site's identity token for chats that started without it, and logs verification errors for developers.
 */
import type { ChangeContact, Contact } from "@deskbell/api-client";
import type { Identity } from "../chat/state.ts";
import { IDENTITY_KEY } from "../contract.ts";
import type { LaterHost, LoginPart } from "../later/contract.ts";
import { read, write } from "../ports/memory.ts";
import { refusal, request, succeeded } from "../ports/server.ts";

/** Stores the verified conversation's ID, so each page's fresh token doesn't trigger a request. */
const VOUCHED_KEY = "deskbell:vouched";
const RETRY_MS = 10_000;

export function start({ api, login, redraw }: LaterHost): LoginPart {
  /** Conversation ID and token pairs already sent. */
  const tried = new Set<string>();
  const named = new Set<string>();

  function answered(conversationId: string, problem: string | undefined): void {
    if (problem) {
      if (!named.has(problem)) console.warn(`Deskbell: identity verification failed: ${problem}.`);
      named.add(problem);
      return;
    }
    // Don't store anything if the visitor was reset during the request.
    if ((read(IDENTITY_KEY) as Identity | null)?.conversationId === conversationId)
      write(VOUCHED_KEY, JSON.stringify(conversationId));
  }

  return {
    async vouch({ identity }, act) {
      const token = login.token();
      const id = identity?.conversationId;
      if (!token || !identity || !id) return;
      const { started } = login;
      if (started?.conversation_id === id && !tried.has(id + started.customer_token)) {
        tried.add(id + started.customer_token);
        answered(id, started.customer_token_problem);
      }
      if (tried.has(id + token) || read(VOUCHED_KEY) === id) return;
      tried.add(id + token);

      const change: ChangeContact = { customer_token: token };
      const contact = new URL(`conversations/${id}/contact`, api);
      const answer = await request(contact, "PUT", identity.token, change);
      if (succeeded(answer)) {
        answered(id, (answer.body as Contact).customer_token_problem);
        // The token may have included contact details.
        act.readContact();
        return;
      }
      const refused = refusal(answer);
      if (refused.kind !== "unreachable") return;
      setTimeout(() => {
        tried.delete(id + token);
        redraw();
      }, refused.retryAfterMs || RETRY_MS);
    },
  };
}
