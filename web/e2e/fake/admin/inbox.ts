/** Fake endpoints for conversations, messages, notes, timelines, and quick replies. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import type { StoredConversation } from "./db.ts";
import { integrationsOf } from "./integrations.ts";
import { noticesOf } from "./notice-state.ts";
import { created, type FakeRequest, noContent, ok, problem, route } from "./route-helpers.ts";

const PAGE_SIZE = 50;

const actionRoute = (
  action: "assign" | "end-wait" | "send-now" | "close" | "block" | "reopen",
  next: (request: FakeRequest, conversation: StoredConversation) => Partial<StoredConversation>,
) =>
  route("POST", `/conversations/{id}/${action}`, (request) => {
    const conversation = request.db.conversations.get(request.params.id ?? "");
    if (!conversation) {
      return conversationNotFound();
    }
    const { me } = request.db;
    request.db.recordActivity(conversation.id, {
      type: "change",
      actor: me.email,
      action: `conversation.${action.replace("-", "_")}`,
      detail: {},
    });
    return ok(request.db.update(conversation.id, next(request, conversation)));
  });

export const INBOX_ROUTES = [
  route("GET", "/conversations", (request) => {
    const rows = filterConversations(request);
    const from = Number(request.query.get("cursor") ?? 0);
    const end = from + Number(request.query.get("limit") ?? PAGE_SIZE);
    const next_cursor = end < rows.length ? String(end) : null;
    return ok({ conversations: rows.slice(from, end), next_cursor });
  }),
  route("GET", "/conversations/text-preview", ({ query }) => {
    const isValid = query.get("phone")?.includes("555");
    return ok({ needs_consent: true, reason: isValid ? null : "no_number" });
  }),
  route("GET", "/conversations/waiting-count", ({ db }) => {
    const waiting = [...db.conversations.values()].filter(
      ({ status, waiting_since }) => status !== "closed" && waiting_since !== null,
    );
    return ok({ waiting: Math.min(waiting.length, 100) });
  }),
  route("GET", "/conversations/{id}", ({ db, params }) => {
    const conversation = db.conversations.get(params.id ?? "");
    return conversation ? ok(conversation) : conversationNotFound();
  }),
  route("GET", "/conversations/{id}/messages", ({ db, params, query }) => {
    const after = Number(query.get("after_seq") ?? 0);
    const end = after + Number(query.get("limit") ?? PAGE_SIZE);
    const log = db.messagesOf(params.id ?? "");
    return ok({ messages: log.slice(after, end), has_more: end < log.length });
  }),
  route("POST", "/conversations/{id}/messages", ({ db, params, body }) => {
    const { id, name } = db.me;
    const text = String(body.body).trim();
    const files = (body.files ?? []) as Schemas["Attachment"][];
    if ((text.length === 0 && files.length === 0) || text.length > 4000) {
      return problem(text ? "long_reply" : "empty_reply");
    }
    if (hasReplyConflict(db, params.id ?? "", body)) {
      return problem("answered_meanwhile");
    }
    db.files.announce(params.id ?? "", String(body.client_message_id), files);
    const chat = params.id ?? "";
    const message = db.addAgentReply(
      chat,
      text,
      { id, name },
      String(body.client_message_id),
      undefined,
      false,
    );
    if (body.claim && !db.find(chat).assignee) {
      claim(db, chat);
    }
    return created(message);
  }),
  route("POST", "/conversations/{id}/claim", ({ db, params }) => {
    const conversation = db.find(params.id ?? "");
    if (conversation.assignee && conversation.assignee.id !== db.me.id) {
      return problem("already_claimed", { Ada: conversation.assignee.name });
    }
    return ok(claim(db, conversation.id));
  }),
  actionRoute("assign", ({ db, body }) => {
    const people = [db.me, db.teammate].map(({ id, name }) => ({ id, name }));
    const taker = noticesOf(db).recipients.find(({ id }) => id === body.recipient_id)?.name ?? null;
    return {
      assignee: people.find(({ id }) => id === body.user_id) ?? null,
      taker,
      ...(taker && { assigned_recipient_id: String(body.recipient_id) }),
      ...(typeof body.job_details === "string" && { job_details: body.job_details }),
    };
  }),
  route("PUT", "/conversations/{id}/job-details", ({ db, params, body }) =>
    ok(db.update(params.id ?? "", body)),
  ),
  route("PUT", "/conversations/{id}/outcome", ({ db, params, body }) => ok(db.update(params.id ?? "", body))),
  actionRoute("end-wait", () => ({ status: "open", waiting_since: null })),
  actionRoute("send-now", () => ({ reach: { can_text: true, state: "sending" } })),
  route("PUT", "/conversations/{id}/contact", ({ db, params, body }) => {
    const id = params.id ?? "";
    if (String(body.email ?? "").length > 254) {
      return problem("long_customer_email");
    }
    db.recordActivity(id, {
      type: "change",
      actor: db.me.email,
      action: "conversation.edit_contact",
      detail: {},
    });
    const fields = Object.entries(body).map(([field, text]) => [field, text || null]);
    return ok(db.update(id, Object.fromEntries(fields)));
  }),
  actionRoute("close", ({ db, query }, { first_reply_at }) => ({
    ...(integrationsOf(db).postChat.ask_rating &&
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
  route("DELETE", "/conversations/{id}", ({ db, params, query }) => {
    const id = params.id ?? "";
    const others = query.get("same_customer") === "true" ? findRelatedChats(db, id) : [];
    if (!db.conversations.delete(id)) {
      return conversationNotFound();
    }
    db.live.broadcast({ type: "deleted", conversation_id: id });
    for (const other of others) {
      db.conversations.delete(other.id);
      db.live.broadcast({ type: "deleted", conversation_id: other.id });
    }
    return noContent;
  }),
  route("GET", "/conversations/{id}/same-customer", ({ db, params }) =>
    ok({ conversations: findRelatedChats(db, params.id ?? "") }),
  ),
  route("GET", "/follow-ups", ({ db }) => {
    const all = [...db.followUps].filter(([id]) => db.conversations.has(id));
    const follow_ups = all.map(([id, due_at]) => ({ due_at, conversation: db.find(id) }));
    return ok({
      follow_ups: follow_ups.sort((a, b) => (a.due_at < b.due_at ? -1 : 1)),
    });
  }),
  route("PUT", "/conversations/{id}/follow-up", ({ db, params, body }) => {
    db.followUps.set(params.id ?? "", String(body.due_at));
    return noContent;
  }),
  route("DELETE", "/conversations/{id}/follow-up", ({ db, params }) => {
    db.followUps.delete(params.id ?? "");
    return noContent;
  }),
  route("DELETE", "/conversations/{id}/links", ({ db, params }) => {
    const actor = db.me.email;
    db.recordActivity(params.id ?? "", {
      type: "change",
      actor,
      action: "conversation.revoke_links",
      detail: {},
    });
    return ok({ revoked: 2 });
  }),
  route("GET", "/conversations/{id}/timeline", ({ db, params }) => {
    const id = params.id ?? "";
    const messages = db
      .messagesOf(id)
      .map((message) => ({ at: message.created_at, type: "message" as const, message }));
    const entries = [...messages, ...(db.activity.get(id) ?? [])].sort((a, b) => (a.at < b.at ? -1 : 1));
    const transcripts = integrationsOf(db).outboundJobs.filter(
      ({ hook_id, conversation_id }) => !hook_id && conversation_id === id,
    );
    return ok({ entries, transcripts, truncated: false });
  }),
  route("POST", "/conversations/{id}/notes", ({ db, params, body }) => {
    const { id, name } = db.me;
    const existing = (db.activity.get(params.id ?? "") ?? [])
      .flatMap((item) => (item.type === "note" ? [item.note] : []))
      .find(({ client_note_id }) => client_note_id === body.client_note_id);
    if (existing && existing.body === body.body) {
      return ok(existing);
    }
    if (existing) {
      return problem("client_note_id_conflict");
    }
    const note: Schemas["Note"] = {
      id: randomUUID(),
      client_note_id: String(body.client_note_id),
      author: { id, name },
      body: String(body.body),
      created_at: new Date().toISOString(),
    };
    db.recordActivity(params.id ?? "", { type: "note", note });
    db.live.broadcast({ type: "note", conversation_id: params.id ?? "" });
    return created(note);
  }),
  route("GET", "/quick-replies", ({ db }) => ok(db.quickReplies)),
  route("PUT", "/quick-replies", ({ db, body }) => {
    if (body.version !== db.quickReplies.version) {
      return problem("quick_replies_changed");
    }
    db.quickReplies = {
      version: db.quickReplies.version + 1,
      replies: body.replies as typeof db.quickReplies.replies,
    };
    return ok(db.quickReplies);
  }),
];

function hasReplyConflict(
  db: FakeRequest["db"],
  id: string,
  { last_seen_seq, client_message_id }: FakeRequest["body"],
): boolean {
  const log = db.messagesOf(id);
  if (typeof last_seen_seq !== "number" || log.some((item) => item.client_message_id === client_message_id)) {
    return false;
  }
  const isFromSomeoneElse = ({ agent, automatic }: Schemas["Message"]) =>
    !automatic && agent?.id !== db.me.id;
  return db.find(id).status === "closed" || log.slice(last_seen_seq).some(isFromSomeoneElse);
}

function claim(db: FakeRequest["db"], chat: string) {
  const { id, name, email } = db.me;
  db.recordActivity(chat, { type: "change", actor: email, action: "conversation.claim", detail: {} });
  delete db.find(chat).hand_over;
  delete db.find(chat).offer;
  return db.update(chat, { assignee: { id, name }, status: "open", urgent_since: null });
}

function conversationNotFound() {
  return problem("conversation_not_found");
}

function resolveAssignee(assignee: string | null, ownId: string): string | null {
  if (assignee === "me") {
    return ownId;
  }
  return assignee === "none" ? null : assignee;
}

function filterConversations({ db, query }: FakeRequest): StoredConversation[] {
  const status = query.get("status");
  const needsReply = query.get("needs_answer");
  const assignee = query.get("assignee");
  const text = query.get("q")?.toLowerCase();
  const assigneeId = resolveAssignee(assignee, db.me.id);
  const rows = [...db.conversations.values()]
    .filter(
      (item) =>
        (status === null || item.status === status) &&
        (needsReply === null ||
          (item.status !== "closed" && String(item.waiting_since !== null) === needsReply)) &&
        (assignee === null || (item.assignee?.id ?? item.assigned_recipient_id ?? null) === assigneeId) &&
        (query.get("urgent") !== "true" || item.urgent_since !== null) &&
        (!text || matchesSearch(db, item, text)),
    )
    .map((item) => {
      const match = text && db.messagesOf(item.id).find(({ body }) => body.toLowerCase().includes(text));
      if (!text || !match) {
        return item;
      }
      const { id, body } = match;
      const at = body.toLowerCase().indexOf(text);
      const before = body.slice(0, at);
      const found = body.slice(at, at + text.length);
      const after = body.slice(at + text.length);
      return { ...item, hit: { id, before, found, after, in_note: false } };
    });
  if (query.get("order") === "waiting") {
    return rows.sort((a, b) => ((a.waiting_since ?? "") < (b.waiting_since ?? "") ? -1 : 1));
  }
  return rows.sort((a, b) => (a.last_message_at < b.last_message_at ? 1 : -1));
}

function matchesSearch(
  db: FakeRequest["db"],
  { id, name, email, phone }: StoredConversation,
  text: string,
): boolean {
  const bodies = db.messagesOf(id).map(({ body }) => body);
  return [name, email, phone, ...bodies].some((part) => part?.toLowerCase().includes(text));
}

/** Finds the customer's other chats by email address. */
function findRelatedChats(db: FakeRequest["db"], id: string): StoredConversation[] {
  const email = db.conversations.get(id)?.email;
  return [...db.conversations.values()]
    .filter((other) => email && other.id !== id && other.email === email)
    .map((other) => ({ ...other, first_words: db.messagesOf(other.id)[0]?.body ?? "" }));
}
