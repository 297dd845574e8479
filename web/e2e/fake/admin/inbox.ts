/** Fake endpoints for conversations, messages, notes, timelines, and quick replies. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { connectionsOf } from "./connections.ts";
import type { Kept } from "./desk.ts";
import { noticesOf } from "./notices.ts";
import { isCounted } from "./numbers.ts";
import { type Call, created, nothing, ok, problem, route } from "./route.ts";

const PAGE = 50;

const change = (action: string, next: (call: Call, conversation: Kept) => Partial<Kept>) =>
  route("POST", `/conversations/{id}/${action}`, (call) => {
    const conversation = call.desk.conversations.get(call.params.id ?? "");
    if (!conversation) return noSuchConversation();
    const { me } = call.desk;
    call.desk.note(conversation.id, {
      type: "change",
      actor: me.email,
      action: `conversation.${action.replace("-", "_")}`,
      detail: {},
    });
    return ok(call.desk.change(conversation.id, next(call, conversation)));
  });

export const INBOX = [
  route("GET", "/conversations", (call) => {
    const rows = matching(call);
    const from = Number(call.query.get("cursor") ?? 0);
    const upTo = from + Number(call.query.get("limit") ?? PAGE);
    const next_cursor = upTo < rows.length ? String(upTo) : null;
    return ok<Schemas["ConversationPage"]>({ conversations: rows.slice(from, upTo), next_cursor });
  }),
  route("GET", "/conversations/counts", ({ desk }) => {
    const all = [...desk.conversations.values()].filter(({ status }) => status !== "closed");
    const count = (which: (conversation: Kept) => boolean) => all.filter(which).length;
    return ok<Schemas["ConversationCounts"]>({
      waiting: count(({ waiting_since }) => waiting_since !== null),
      answered: count(({ waiting_since }) => waiting_since === null),
      mine: count(({ assignee }) => assignee?.id === desk.me.id),
      unassigned: count(({ assignee }) => assignee === null),
      urgent: count(({ urgent_since }) => urgent_since !== null),
    });
  }),
  route("GET", "/conversations/{id}", ({ desk, params }) => {
    const conversation = desk.conversations.get(params.id ?? "");
    return conversation ? ok(conversation) : noSuchConversation();
  }),
  route("GET", "/conversations/{id}/messages", ({ desk, params, query }) => {
    const after = Number(query.get("after_seq") ?? 0);
    const upTo = after + Number(query.get("limit") ?? PAGE);
    const log = desk.messagesOf(params.id ?? "");
    return ok<Schemas["Messages"]>({ messages: log.slice(after, upTo), has_more: upTo < log.length });
  }),
  route("POST", "/conversations/{id}/messages", ({ desk, params, body }) => {
    const { id, name } = desk.me;
    const text = String(body.body).trim();
    const files = (body.files ?? []) as Schemas["AnnouncedFile"][];
    if ((text.length === 0 && files.length === 0) || text.length > 4000)
      return problem(422, "invalid_body", "must have 1 to 4000 characters", "/body");
    if (isOvertaken(desk, params.id ?? "", body))
      return problem(409, "answered_meanwhile", "somebody has answered, or the chat was closed");
    desk.files.announce(params.id ?? "", String(body.client_message_id), files);
    const chat = params.id ?? "";
    const message = desk.agentSays(
      chat,
      text,
      { id, name },
      String(body.client_message_id),
      undefined,
      false,
    );
    if (body.claim && !desk.find(chat).assignee) claim(desk, chat);
    return created(message);
  }),
  route("POST", "/conversations/{id}/claim", ({ desk, params }) => {
    const conversation = desk.find(params.id ?? "");
    if (conversation.assignee && conversation.assignee.id !== desk.me.id)
      return problem(409, "already_claimed", `${conversation.assignee.name} has already claimed this chat`);
    return ok(claim(desk, conversation.id));
  }),
  change("assign", ({ desk, body }) => {
    const people = [desk.me, desk.colleague].map(({ id, name }) => ({ id, name }));
    const taker = noticesOf(desk).recipients.find(({ id }) => id === body.recipient_id)?.name ?? null;
    return { assignee: people.find(({ id }) => id === body.user_id) ?? null, taker };
  }),
  change("end-wait", () => ({ status: "open", waiting_since: null })),
  change("send-now", () => ({ reach: { can_text: true, state: "sending" } })),
  route("PUT", "/conversations/{id}/contact", ({ desk, params, body }) => {
    const id = params.id ?? "";
    if (body.email && !String(body.email).includes("@"))
      return problem(422, "invalid_body", "this is no mail address", "/email");
    desk.note(id, { type: "change", actor: desk.me.email, action: "conversation.edit_contact", detail: {} });
    const given = Object.entries(body).map(([field, text]) => [field, text || null]);
    return ok(desk.change(id, Object.fromEntries(given)));
  }),
  change("close", ({ desk, query }, { first_reply_at }) => ({
    ...(connectionsOf(desk).afterChat.ask_rating &&
      first_reply_at !== null &&
      query.get("ask") !== "false" && { was_asked: true }),
    status: "closed",
    waiting_since: null,
    urgent_since: null,
    closed_at: new Date().toISOString(),
  })),
  change("block", () => ({ blocked: true, status: "closed", waiting_since: null, urgent_since: null })),
  change("reopen", (_, { last_message_at, preview }) => ({
    blocked: false,
    closed_at: null,
    ...(preview?.author === "visitor"
      ? { status: "waiting", waiting_since: last_message_at }
      : { status: "open", waiting_since: null }),
  })),
  route("DELETE", "/conversations/{id}", ({ desk, params, query }) => {
    const id = params.id ?? "";
    const others = query.get("same_customer") === "true" ? sameCustomer(desk, id) : [];
    if (!desk.conversations.delete(id)) return noSuchConversation();
    desk.live.tell({ type: "deleted", conversation_id: id });
    for (const other of others) {
      desk.conversations.delete(other.id);
      desk.live.tell({ type: "deleted", conversation_id: other.id });
    }
    return nothing;
  }),
  route("GET", "/conversations/{id}/same-customer", ({ desk, params }) =>
    ok<Schemas["SameCustomer"]>({ conversations: sameCustomer(desk, params.id ?? "") }),
  ),
  route("GET", "/follow-ups", ({ desk }) => {
    const all = [...desk.followUps].filter(([id]) => desk.conversations.has(id));
    const follow_ups = all.map(([id, due_at]) => ({ due_at, conversation: desk.find(id) }));
    return ok<Schemas["FollowUps"]>({
      follow_ups: follow_ups.sort((a, b) => (a.due_at < b.due_at ? -1 : 1)),
    });
  }),
  route("PUT", "/conversations/{id}/follow-up", ({ desk, params, body }) => {
    desk.followUps.set(params.id ?? "", String(body.due_at));
    return nothing;
  }),
  route("DELETE", "/conversations/{id}/follow-up", ({ desk, params }) => {
    desk.followUps.delete(params.id ?? "");
    return nothing;
  }),
  route("DELETE", "/conversations/{id}/links", ({ desk, params }) => {
    const actor = desk.me.email;
    desk.note(params.id ?? "", { type: "change", actor, action: "conversation.revoke_links", detail: {} });
    return ok({ revoked: 2 });
  }),
  route("GET", "/conversations/{id}/timeline", ({ desk, params }) => {
    const id = params.id ?? "";
    const messages = desk
      .messagesOf(id)
      .map((message) => ({ at: message.created_at, type: "message", message }));
    const entries = [...messages, ...(desk.happenings.get(id) ?? [])].sort((a, b) => (a.at < b.at ? -1 : 1));
    const transcripts = connectionsOf(desk).outgoing.filter(
      ({ hook_id, conversation_id }) => !hook_id && conversation_id === id,
    );
    return ok({ entries, transcripts, truncated: false });
  }),
  route("POST", "/conversations/{id}/notes", ({ desk, params, body }) => {
    const { id, name } = desk.me;
    const known = (desk.happenings.get(params.id ?? "") ?? [])
      .flatMap((one) => (one.type === "note" ? [one.note] : []))
      .find(({ client_note_id }) => client_note_id === body.client_note_id);
    if (known?.body === body.body) return ok(known);
    if (known)
      return problem(409, "client_note_id_conflict", "this client_note_id was used for something else");
    const note: Schemas["Note"] = {
      id: randomUUID(),
      client_note_id: String(body.client_note_id),
      author: { id, name },
      body: String(body.body),
      created_at: new Date().toISOString(),
    };
    desk.note(params.id ?? "", { type: "note", note });
    desk.live.tell({ type: "note", conversation_id: params.id ?? "" });
    return created(note);
  }),
  route("GET", "/quick-replies", ({ desk }) => ok(desk.quickReplies)),
  route("PUT", "/quick-replies", ({ desk, body }) => {
    if (body.version !== desk.quickReplies.version)
      return problem(409, "quick_replies_changed", "somebody has changed the quick replies meanwhile");
    desk.quickReplies = {
      version: desk.quickReplies.version + 1,
      replies: body.replies as typeof desk.quickReplies.replies,
    };
    return ok(desk.quickReplies);
  }),
];

function isOvertaken(
  desk: Call["desk"],
  id: string,
  { last_seen_seq, client_message_id }: Call["body"],
): boolean {
  const log = desk.messagesOf(id);
  if (typeof last_seen_seq !== "number" || log.some((one) => one.client_message_id === client_message_id))
    return false;
  const isOthers = ({ agent, automatic }: Schemas["Message"]) => !automatic && agent?.id !== desk.me.id;
  return desk.find(id).status === "closed" || log.slice(last_seen_seq).some(isOthers);
}

function claim(desk: Call["desk"], chat: string) {
  const { id, name, email } = desk.me;
  desk.note(chat, { type: "change", actor: email, action: "conversation.claim", detail: {} });
  delete desk.find(chat).hand_over;
  delete desk.find(chat).offer;
  return desk.change(chat, { assignee: { id, name }, status: "open", urgent_since: null });
}

function noSuchConversation() {
  return problem(404, "conversation_not_found", "there is no such conversation");
}

function matching({ desk, query }: Call): Kept[] {
  const status = query.get("status");
  const needsAnswer = query.get("needs_answer");
  const assignee = query.get("assignee");
  const text = query.get("q")?.toLowerCase();
  const wanted = assignee === "me" ? desk.me.id : assignee === "none" ? null : assignee;
  const rows = [...desk.conversations.values()]
    .filter(
      (one) =>
        (status === null || one.status === status) &&
        (needsAnswer === null ||
          (one.status !== "closed" && String(one.waiting_since !== null) === needsAnswer)) &&
        (assignee === null || (one.assignee?.id ?? null) === wanted) &&
        (query.get("urgent") !== "true" || one.urgent_since !== null) &&
        isCounted(one, query) &&
        (!text || contains(desk, one, text)),
    )
    .map((one) => {
      const body =
        text && desk.messagesOf(one.id).find((message) => message.body.toLowerCase().includes(text))?.body;
      if (!text || !body) return one;
      const at = body.toLowerCase().indexOf(text);
      const [before, found, after] = [
        body.slice(0, at),
        body.slice(at, at + text.length),
        body.slice(at + text.length),
      ];
      return { ...one, hit: { before, found, after, in_note: false } };
    });
  if (query.get("order") === "waiting")
    return rows.sort((a, b) => ((a.waiting_since ?? "") < (b.waiting_since ?? "") ? -1 : 1));
  return rows.sort((a, b) => (a.last_message_at < b.last_message_at ? 1 : -1));
}

function contains(desk: Call["desk"], { id, name, email, phone }: Kept, text: string): boolean {
  const bodies = desk.messagesOf(id).map(({ body }) => body);
  return [name, email, phone, ...bodies].some((part) => part?.toLowerCase().includes(text));
}

/** Finds the customer's other chats by email address. */
function sameCustomer(desk: Call["desk"], id: string): Kept[] {
  const email = desk.conversations.get(id)?.email;
  return [...desk.conversations.values()]
    .filter((other) => email && other.id !== id && other.email === email)
    .map((other) => ({ ...other, first_words: desk.messagesOf(other.id)[0]?.body ?? "" }));
}
