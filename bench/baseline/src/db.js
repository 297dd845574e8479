import { readFile } from "node:fs/promises";
import pg from "pg";
import { setting } from "./config.js";

/** @typedef {{ visitorId: string, name: string, body: string, urgent: boolean }} Draft */

pg.types.setTypeParser(pg.types.builtins.INT8, Number);

export const pool = new pg.Pool({ connectionString: setting("DATABASE_URL"), max: 20 });

export async function migrate() {
  await pool.query(await readFile(new URL("../schema.sql", import.meta.url), "utf8"));
}

const STORE_MESSAGE = `
  WITH conversation AS (
    INSERT INTO conversations (visitor_id, visitor_name, last_preview)
    VALUES ($1, $2, left($3, 80))
    ON CONFLICT (visitor_id) DO UPDATE
      SET last_message_at = now(),
          last_preview = EXCLUDED.last_preview,
          message_count = conversations.message_count + 1
    RETURNING id, (xmax = 0) AS is_new
  ), message AS (
    INSERT INTO messages (conversation_id, sender, body, urgent)
    SELECT id, 'visitor', $3, $4 FROM conversation
    RETURNING id, created_at
  )
  SELECT m.id, m.created_at AS "createdAt", c.id AS "conversationId", c.is_new AS "isNew"
  FROM message m, conversation c`;

/**
 * Stores the message, and its conversation if that's new, in one statement.
 * @param {Draft} draft
 * @returns {Promise<{ id: number, createdAt: Date, conversationId: number, isNew: boolean }>}
 */
export async function storeMessage({ visitorId, name, body, urgent }) {
  const values = [visitorId, name, body, urgent];
  return (await pool.query({ name: "store_message", text: STORE_MESSAGE, values })).rows[0];
}

/**
 * @param {string} visitorId
 * @returns {Promise<number | undefined>}
 */
export async function findConversation(visitorId) {
  const text = "SELECT id FROM conversations WHERE visitor_id = $1";
  return (await pool.query({ name: "find_conversation", text, values: [visitorId] })).rows[0]?.id;
}
