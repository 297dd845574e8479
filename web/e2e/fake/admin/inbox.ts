/** Fake endpoints for conversations, messages, notes, timelines, and quick replies. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import type { StoredConversation } from "./chat-state.ts";
import { integrationsOf } from "./integrations.ts";
import { noticesOf } from "./notice-state.ts";
import { created, type FakeRequest, noContent, ok, problem, route } from "./route-helpers.ts";

const PAGE_SIZE = 50;

const actionRoute = (
  action: "assign" | "end-wait" | "send-now" | "close" | "block" | "reopen",
  next: (request: FakeRequest, conversation: StoredConversation) => Partial<StoredConversation>,
) =>
  route("POST", `/conversations/{id}/${action}`, (request) => {
    const conversation = request.desk.conversations.get(request.params.id ?? "");
    if (!conversation) return conversationNotFound();
    const { me } = request.desk;
    request.desk.recordActivity(conversation.id, {
      type: "change",
      actor: me.email,
      action: `conversation.${action.replace("-", "_")}`,
      detail: {},
    });
    return ok(request.desk.update(conversation.id, next(request, conversation)));
  });

export const INBOX_ROUTES = [
  route("GET", "/conversations", (request) => {
    const rows = filterConversations(request);
    const from = Number(request.query.get("cursor") ?? 0);
    const end = from + Number(request.query.get("limit") ?? PAGE_SIZE);
    const next_cursor = end < rows.length ? String(end) : null;
    return ok({ conversations: rows.slice(from, end), next_cursor });
  }),
  route("GET", "/conversations/counts", ({ desk }) => {
    const all = [...desk.conversations.values()].filter(({ status }) => status !== "closed");
    const count = (predicate: (conversation: StoredConversation) => boolean) => all.filter(predicate).length;
    return ok({
      waiting: count(({ waiting_since }) => waiting_since !== null),
      answered: count(({ waiting_since }) => waiting_since === null),
      mine: count(({ assignee }) => assignee?.id === desk.me.id),
      unassigned: count(({ assignee }) => assignee === null),
      urgent: count(({ urgent_since }) => urgent_since !== null),
    });
  }),
  route("GET", "/conversations/{id}", ({ desk, params }) => {
    const conversation = desk.conversations.get(params.id ?? "");
    return conversation ? ok(conversation) : conversationNotFound();
  }),
  route("GET", "/conversations/{id}/messages", ({ desk, params, query }) => {
    const after = Number(query.get("after_seq") ?? 0);
    const end = after + Number(query.get("limit") ?? PAGE_SIZE);
    const log = desk.messagesOf(params.id ?? "");
    return ok({ messages: log.slice(after, end), has_more: end < log.length });
  }),
  route("POST", "/conversations/{id}/messages", ({ desk, params, body }) => {
    const { id, name } = desk.me;
    const text = String(body.body).trim();
    const files = (body.files ?? []) as Schemas["AnnouncedFile"][];
    if ((text.length === 0 && files.length === 0) || text.length > 4000)
      return problem(422, "invalid_body", "must have 1 to 4000 characters", "/body");
    if (hasReplyConflict(desk, params.id ?? "", body))
      return problem(409, "answered_meanwhile", "somebody has answered, or the chat was closed");
    desk.files.announce(params.id ?? "", String(body.client_message_id), files);
    const chat = params.id ?? "";
    const message = desk.addAgentReply(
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
  actionRoute("assign", ({ desk, body }) => {
    const people = [desk.me, desk.teammate].map(({ id, name }) => ({ id, name }));
    const taker = noticesOf(desk).recipients.find(({ id }) => id === body.recipient_id)?.name ?? null;
    return { assignee: people.find(({ id }) => id === body.user_id) ?? null, taker };
  }),
  actionRoute("end-wait", () => ({ status: "open", waiting_since: null })),
  actionRoute("send-now", () => ({ reach: { can_text: true, state: "sending" } })),
  route("PUT", "/conversations/{id}/contact", ({ desk, params, body }) => {
    const id = params.id ?? "";
    if (body.email && !String(body.email).includes("@"))
      return problem(422, "invalid_body", "this is not an email address", "/email");
    desk.recordActivity(id, {
      type: "change",
      actor: desk.me.email,
      action: "conversation.edit_contact",
      detail: {},
    });
    const fields = Object.entries(body).map(([field, text]) => [field, text || null]);
    return ok(desk.update(id, Object.fromEntries(fields)));
  }),
  actionRoute("close", ({ desk, query }, { first_reply_at }) => ({
    ...(integrationsOf(desk).postChat.ask_rating &&
      first_reply_at !== null &&
      query.get("ask") !== "false" && { was_asked: true }),
    status: "closed",
    waiting_since: null,
    urgent_since: null,
    closed_at: new Date().toISOString(),
  })),
  actionRoute("block", () => ({ blocked: true, status: "closed", waiting_since: null, urgent_since: null })),
  actionRoute("reopen", (_, { last_message_at, preview }) => ({
    blocked: false,
    closed_at: null,
    ...(preview?.author === "visitor"
      ? { status: "waiting", waiting_since: last_message_at }
      : { status: "open", waiting_since: null }),
  })),
  route("DELETE", "/conversations/{id}", ({ desk, params, query }) => {
    const id = params.id ?? "";
    const others = query.get("same_customer") === "true" ? findRelatedChats(desk, id) : [];
    if (!desk.conversations.delete(id)) return conversationNotFound();
    desk.live.broadcast({ type: "deleted", conversation_id: id });
    for (const other of others) {
      desk.conversations.delete(other.id);
      desk.live.broadcast({ type: "deleted", conversation_id: other.id });
    }
    return noContent;
  }),
  route("GET", "/conversations/{id}/same-customer", ({ desk, params }) =>
    ok({ conversations: findRelatedChats(desk, params.id ?? "") }),
  ),
  route("GET", "/follow-ups", ({ desk }) => {
    const all = [...desk.followUps].filter(([id]) => desk.conversations.has(id));
    const follow_ups = all.map(([id, due_at]) => ({ due_at, conversation: desk.find(id) }));
    return ok({
      follow_ups: follow_ups.sort((a, b) => (a.due_at < b.due_at ? -1 : 1)),
    });
  }),
  route("PUT", "/conversations/{id}/follow-up", ({ desk, params, body }) => {
    desk.followUps.set(params.id ?? "", String(body.due_at));
    return noContent;
  }),
  route("DELETE", "/conversations/{id}/follow-up", ({ desk, params }) => {
    desk.followUps.delete(params.id ?? "");
    return noContent;
  }),
  route("DELETE", "/conversations/{id}/links", ({ desk, params }) => {
    const actor = desk.me.email;
    desk.recordActivity(params.id ?? "", {
      type: "change",
      actor,
      action: "conversation.revoke_links",
      detail: {},
    });
    return ok({ revoked: 2 });
  }),
  route("GET", "/conversations/{id}/timeline", ({ desk, params }) => {
    const id = params.id ?? "";
    const messages = desk
      .messagesOf(id)
      .map((message) => ({ at: message.created_at, type: "message" as const, message }));
    const entries = [...messages, ...(desk.activity.get(id) ?? [])].sort((a, b) => (a.at < b.at ? -1 : 1));
    const transcripts = integrationsOf(desk).outboundJobs.filter(
      ({ hook_id, conversation_id }) => !hook_id && conversation_id === id,
    );
    return ok({ entries, transcripts, truncated: false });
  }),
  route("POST", "/conversations/{id}/notes", ({ desk, params, body }) => {
    const { id, name } = desk.me;
    const existing = (desk.activity.get(params.id ?? "") ?? [])
      .flatMap((item) => (item.type === "note" ? [item.note] : []))
      .find(({ client_note_id }) => client_note_id === body.client_note_id);
    if (existing && existing.body === body.body) return ok(existing);
    if (existing)
      return problem(409, "client_note_id_conflict", "this client_note_id was used for something else");
    const note: Schemas["Note"] = {
      id: randomUUID(),
      client_note_id: String(body.client_note_id),
      author: { id, name },
      body: String(body.body),
      created_at: new Date().toISOString(),
    };
    desk.recordActivity(params.id ?? "", { type: "note", note });
    desk.live.broadcast({ type: "note", conversation_id: params.id ?? "" });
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

function hasReplyConflict(
  desk: FakeRequest["desk"],
  id: string,
  { last_seen_seq, client_message_id }: FakeRequest["body"],
): boolean {
  const log = desk.messagesOf(id);
  if (typeof last_seen_seq !== "number" || log.some((item) => item.client_message_id === client_message_id))
    return false;
  const isFromSomeoneElse = ({ agent, automatic }: Schemas["Message"]) =>
    !automatic && agent?.id !== desk.me.id;
  return desk.find(id).status === "closed" || log.slice(last_seen_seq).some(isFromSomeoneElse);
}

function claim(desk: FakeRequest["desk"], chat: string) {
  const { id, name, email } = desk.me;
  desk.recordActivity(chat, { type: "change", actor: email, action: "conversation.claim", detail: {} });
  delete desk.find(chat).hand_over;
  delete desk.find(chat).offer;
  return desk.update(chat, { assignee: { id, name }, status: "open", urgent_since: null });
}

function conversationNotFound() {
  return problem(404, "conversation_not_found", "there is no such conversation");
}

function filterConversations({ desk, query }: FakeRequest): StoredConversation[] {
  const status = query.get("status");
  const needsReply = query.get("needs_answer");
  const assignee = query.get("assignee");
  const text = query.get("q")?.toLowerCase();
  const assigneeId = assignee === "me" ? desk.me.id : assignee === "none" ? null : assignee;
  const rows = [...desk.conversations.values()]
    .filter(
      (item) =>
        (status === null || item.status === status) &&
        (needsReply === null ||
          (item.status !== "closed" && String(item.waiting_since !== null) === needsReply)) &&
        (assignee === null || (item.assignee?.id ?? null) === assigneeId) &&
        (query.get("urgent") !== "true" || item.urgent_since !== null) &&
        (!text || matchesSearch(desk, item, text)),
    )
    .map((item) => {
      const body =
        text && desk.messagesOf(item.id).find((message) => message.body.toLowerCase().includes(text))?.body;
      if (!text || !body) return item;
      const at = body.toLowerCase().indexOf(text);
      const [before, found, after] = [
        body.slice(0, at),
        body.slice(at, at + text.length),
        body.slice(at + text.length),
      ];
      return { ...item, hit: { before, found, after, in_note: false } };
    });
  if (query.get("order") === "waiting")
    return rows.sort((a, b) => ((a.waiting_since ?? "") < (b.waiting_since ?? "") ? -1 : 1));
  return rows.sort((a, b) => (a.last_message_at < b.last_message_at ? 1 : -1));
}

function matchesSearch(
  desk: FakeRequest["desk"],
  { id, name, email, phone }: StoredConversation,
  text: string,
): boolean {
  const bodies = desk.messagesOf(id).map(({ body }) => body);
  return [name, email, phone, ...bodies].some((part) => part?.toLowerCase().includes(text));
}

/** Finds the customer's other chats by email address. */
function findRelatedChats(desk: FakeRequest["desk"], id: string): StoredConversation[] {
  const email = desk.conversations.get(id)?.email;
  return [...desk.conversations.values()]
    .filter((other) => email && other.id !== id && other.email === email)
    .map((other) => ({ ...other, first_words: desk.messagesOf(other.id)[0]?.body ?? "" }));
}
