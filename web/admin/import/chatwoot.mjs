// @ts-check
// Writes a Chatwoot account to standard output, in the format of docs/formats.md. It needs only Node.
import { createHash } from "node:crypto";
import { pipeline } from "node:stream/promises";
import { setTimeout as pause } from "node:timers/promises";

/**
 * @typedef {{ id: number, name: string, type?: string, email?: string, role?: string }} Person
 * @typedef {{ file_type: string, coordinates_lat?: number, coordinates_long?: number }} Attachment
 * @typedef {{ rating?: number, feedback_message?: string }} Survey
 *
 * @typedef {object} Attributes
 * @property {boolean} [deleted]
 * @property {number} [automation_rule_id]
 * @property {boolean} [external_echo]
 * @property {{ csat_survey_response?: Survey }} [submitted_values]
 *
 * @typedef {object} Message
 * @property {number} id
 * @property {number} created_at
 * @property {number} message_type
 * @property {boolean} private
 * @property {string | null} content
 * @property {string} content_type
 * @property {Attributes | null} content_attributes
 * @property {Person} [sender]
 * @property {(Attachment | null)[]} [attachments]
 *
 * @typedef {{ name?: string, email?: string, phone_number?: string, identifier?: string }} Contact
 *
 * @typedef {object} Conversation
 * @property {number} id
 * @property {string} uuid
 * @property {string} status
 * @property {number} [waiting_since]
 * @property {{ referer?: string, browser_language?: string } | null} additional_attributes
 * @property {{ sender?: Contact, assignee?: Person, assignee_type?: string, hmac_verified?: boolean }} meta
 */

const USAGE =
  "Usage: CHATWOOT_TOKEN=… node chatwoot.mjs https://chatwoot.example.com ACCOUNT_ID > chats.jsonl";
const TOKEN_ADVICE = "Set CHATWOOT_TOKEN to the access token from a Chatwoot administrator's profile.";
const INCOMING = 0;
const OUTGOING = 1;
const ACTIVITY = 2;
const MESSAGE_ID_MAX = 2 ** 31 - 1;
const MAX_RETRIES = 10;
const MAX_RETRY_DELAY_S = 60;
const REQUEST_TIMEOUT_MS = 60_000;
const URL_NAMESPACE = Buffer.from("6ba7b8119dad11d180b400c04fd430c8", "hex");
/** @type {Record<string, string>} */
const ATTACHMENT_LABELS = { image: "photo", audio: "voice" };
/** The author of notes from bots, automation rules, and deleted users. */
const FALLBACK_AUTHOR = { id: 0, name: "Chatwoot" };

const [address = "", account = ""] = process.argv.slice(2);
const base = address.replace(/\/+$/, "");
const token = process.env.CHATWOOT_TOKEN?.trim() ?? "";

/** @param {string} path @returns {Promise<any>} */
async function get(path) {
  for (let retries = 0; retries <= MAX_RETRIES; retries++) {
    const response = await fetch(`${base}/api/v1/${path}`, {
      // nginx drops header names with underscores, and Chatwoot also accepts hyphens.
      headers: { "api-access-token": token },
      // Following a redirect would leak the token.
      redirect: "manual",
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    }).catch(() => fail(`Couldn't connect to ${base}. Check the URL and its certificate.`));
    if (response.ok) {
      return response.json().catch(() => fail(`${path} returned invalid JSON. Check the URL.`));
    }
    await response.body?.cancel();
    if (response.status !== 429) {
      fail(`Chatwoot returned ${response.status} for ${path}. ${suggestFix(response)}`);
    }
    if (retries === MAX_RETRIES) {
      break;
    }
    const retryAfter = Number.parseInt(response.headers.get("retry-after") ?? "", 10);
    const seconds = retryAfter >= 0 ? Math.min(retryAfter, MAX_RETRY_DELAY_S) : MAX_RETRY_DELAY_S;
    console.error(`Rate limited by Chatwoot. Retrying in ${seconds}s.`);
    await pause(seconds * 1_000);
  }
  return fail("Chatwoot keeps returning 429. Try again later or raise its rate limit.");
}

/** @param {Response} response */
function suggestFix({ status, headers }) {
  if (status < 400) {
    return `Use the URL it redirects to: ${headers.get("location")}`;
  }
  if (status === 401 || status === 403) {
    return TOKEN_ADVICE;
  }
  return status === 404
    ? "Check the URL. Leave off /app and anything after it."
    : "Check the Chatwoot logs for details.";
}

/** @param {string} message @returns {never} */
function fail(message) {
  throw new Error(message);
}

/** Yields oldest first, so new activity doesn't shift the pages. */
async function* fetchConversations() {
  const seen = new Set();
  let total = 0;
  for (let page = 1; ; page++) {
    const query = `status=all&sort_by=created_at_asc&page=${page}`;
    /** @type {{ data: { meta: { all_count: number }, payload: Conversation[] } }} */
    const { data } = await get(`accounts/${account}/conversations?${query}`);
    const fresh = data.payload.filter(({ id }) => !seen.has(id));
    if (fresh.length === 0) {
      break;
    }
    total = Math.max(total, data.meta.all_count);
    for (const { id } of fresh) {
      seen.add(id);
    }
    yield* fresh;
  }
  if (seen.size < total) {
    fail(`Received only ${seen.size} of ${total} conversations. Don't delete any during the export.`);
  }
}

/** Passing both bounds raises the page size from 20 to 1,000 and makes `after` inclusive. @param {number} id */
async function fetchMessages(id) {
  /** @type {Message[]} */
  const all = [];
  for (let after = 0; ;) {
    const query = `after=${after}&before=${MESSAGE_ID_MAX}`;
    /** @type {{ payload: Message[] }} */
    const { payload } = await get(`accounts/${account}/conversations/${id}/messages?${query}`);
    if (payload.length === 0) {
      return all.sort((a, b) => a.created_at - b.created_at || a.id - b.id);
    }
    const ids = payload.map((message) => message.id);
    if (Math.min(...ids) < after) {
      fail("This version of Chatwoot is too old to export all messages. Upgrade it first.");
    }
    all.push(...payload);
    after = Math.max(...ids) + 1;
  }
}

/** @param {string} name */
function uuidV5(name) {
  const bytes = createHash("sha1").update(URL_NAMESPACE).update(name).digest();
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x50, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString("hex", 0, 16).replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** @param {number} seconds */
const toTimestamp = (seconds) => new Date(seconds * 1_000).toISOString();

/** The ID depends on the base URL. If that changes, the import matches by email. @param {Person} person */
const userId = ({ id }) => uuidV5(`${base}/users/${id}`);

/** Chatwoot returns only the name of former users. @param {Person} person */
const toUserRecord = (person) => ({
  type: "user",
  id: userId(person),
  name: person.name,
  email: person.email ?? `user-${person.id}@chatwoot.invalid`,
  role: person.role === "administrator" ? "admin" : "agent",
});

/** @param {Message} message */
const sendingUser = ({ sender }) => (sender?.type === "user" ? sender : undefined);

/** @param {Attachment} file */
function describeAttachment({ file_type, coordinates_lat, coordinates_long }) {
  if (file_type === "location") {
    return `(location ${coordinates_lat}, ${coordinates_long})`;
  }
  return `(${ATTACHMENT_LABELS[file_type] ?? file_type})`;
}

/** @param {Message} message */
function messageText({ content, attachments = [] }) {
  return [content, ...attachments.map((file) => file && describeAttachment(file))].filter(Boolean).join(" ");
}

/** @param {Message} message */
function shouldExport(message) {
  if (message.message_type === ACTIVITY || message.content_type === "input_csat") {
    return false;
  }
  return !message.content_attributes?.deleted && messageText(message) !== "";
}

/** @param {Message} message */
function authorFields(message) {
  if (message.message_type === INCOMING) {
    return { author: "visitor" };
  }
  const person = sendingUser(message);
  const attributes = message.content_attributes;
  // An echo was sent from another app, such as WhatsApp, so it has no sender.
  if (
    message.message_type === OUTGOING &&
    !attributes?.automation_rule_id &&
    (person || attributes?.external_echo)
  ) {
    return { author: "agent", user_id: person && userId(person) };
  }
  // Deskbell has no auto-reply kind for bots. Any kind keeps this from counting as a human reply.
  return { author: "agent", automatic: "late" };
}

/** Maps the five-point scale to good or bad, dropping neutral ratings. @param {Message[]} messages */
function ratingFields(messages) {
  const surveys = messages.map(
    (message) => message.content_attributes?.submitted_values?.csat_survey_response,
  );
  const last = surveys.findLast((survey) => survey?.rating);
  const thumb = ["bad", "bad", undefined, "good", "good"][Number(last?.rating) - 1];
  return { rating: thumb, rating_words: last?.feedback_message };
}

/** Returns the chat record and its users, or undefined if it's empty. @param {Conversation} conversation */
async function exportChat(conversation) {
  const { meta, additional_attributes: attributes, waiting_since } = conversation;
  const all = await fetchMessages(conversation.id);
  const kept = all.filter(shouldExport);
  const publicMessages = kept.filter((message) => !message.private);
  const privateNotes = kept.filter((message) => message.private);
  if (publicMessages.length === 0) {
    return undefined;
  }
  const assignee = (meta.assignee_type ?? "User") === "User" ? meta.assignee : undefined;
  const isClosed = conversation.status === "resolved";
  const activeStatus = waiting_since && !assignee ? "waiting" : "open";
  const line = {
    type: "chat",
    // Omit the base URL, because one Chatwoot instance can have several.
    id: uuidV5(`chatwoot:${account}/${conversation.id}/${conversation.uuid}`),
    status: isClosed ? "closed" : activeStatus,
    customer_name: meta.sender?.name,
    customer_email: meta.sender?.email,
    customer_phone: meta.sender?.phone_number,
    // Deskbell treats any customer with an ID as verified.
    customer_id: meta.hmac_verified ? meta.sender?.identifier : undefined,
    page_url: attributes?.referer,
    language: attributes?.browser_language,
    assignee_id: assignee && userId(assignee),
    waiting_since: waiting_since && !isClosed ? toTimestamp(waiting_since) : undefined,
    ...ratingFields(all),
    messages: publicMessages.map((message) => ({
      at: toTimestamp(message.created_at),
      ...authorFields(message),
      text: messageText(message),
    })),
    notes: privateNotes.map((message) => ({
      at: toTimestamp(message.created_at),
      user_id: userId(sendingUser(message) ?? FALLBACK_AUTHOR),
      text: messageText(message),
    })),
  };
  return {
    line,
    people: [
      assignee,
      ...publicMessages.map(sendingUser),
      ...privateNotes.map((message) => sendingUser(message) ?? FALLBACK_AUTHOR),
    ],
  };
}

async function* exportRecords() {
  if (!/^https?:\/\//.test(base) || !/^\d+$/.test(account) || !token) {
    fail(USAGE);
  }
  /** @type {{ accounts: { id: number, role: string }[] }} */
  const { accounts } = await get("profile");
  const role = accounts.find(({ id }) => id === Number(account))?.role;
  if (!role) {
    fail(
      `This token can't access account ${account}. Use the number after /app/accounts/ in your Chatwoot URL.`,
    );
  }
  if (role !== "administrator") {
    fail(`An agent's token can't access every inbox. ${TOKEN_ADVICE}`);
  }
  /** @type {Person[]} */
  const agents = await get(`accounts/${account}/agents`);
  const known = new Set(agents.map(({ id }) => id));
  yield { type: "deskbell", format: 1 };
  yield* agents.map(toUserRecord);
  let chats = 0;
  let empty = 0;
  for await (const conversation of fetchConversations()) {
    const found = await exportChat(conversation);
    if (!found) {
      empty++;
      continue;
    }
    for (const person of found.people) {
      if (!person || known.has(person.id)) {
        continue;
      }
      known.add(person.id);
      yield toUserRecord(person);
    }
    chats++;
    yield found.line;
  }
  console.error(`Chats: ${chats}. Users: ${known.size}. Empty chats skipped: ${empty}.`);
}

async function* jsonLines() {
  let count = 0;
  for await (const line of exportRecords()) {
    count++;
    yield `${JSON.stringify(line)}\n`;
  }
  yield `${JSON.stringify({ type: "end", lines: count + 1 })}\n`;
}

await pipeline(jsonLines, process.stdout).catch((error) => {
  console.error(`${error.message}\nThe file is incomplete and can't be imported. Run the export again.`);
  process.exitCode = 1;
});
