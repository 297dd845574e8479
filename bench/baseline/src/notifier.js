/** The notifier. Texts the owner about each event, ten at a time. */
import twilio from "twilio";
import { setting } from "./config.js";
import { migrate, pool } from "./db.js";
import { channel, connection, QUEUE } from "./events.js";

const BUSINESS_PHONE = "+15005550006";
const OWNER_PHONE = "+14155552671";
const TITLES = { new_chat: "New chat", urgent_chat: "URGENT chat" };

const client = twilio("AC00000000000000000000000000000000", "token");
client.api.baseUrl = setting("TWILIO_API_BASE_URL");

/** @param {import("./events.js").ChatEvent} event */
function smsText({ type, name, body, conversationId }) {
  const preview = body.length > 80 ? `${body.slice(0, 79)}…` : body;
  return `${TITLES[type]} from ${name}: ${preview} https://desk.example.com/admin/chat/${conversationId}`;
}

/**
 * Records the text before sending it, as any notifier must to avoid duplicates after a crash.
 * @param {string} eventId
 * @param {string} body
 */
async function sendOnce(eventId, body) {
  const { rows } = await pool.query({
    name: "begin_sms",
    text: "INSERT INTO sms_attempts (event_id, recipient) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING id",
    values: [eventId, OWNER_PHONE],
  });
  if (rows.length === 0) {
    return;
  }
  const { sid } = await client.messages.create({ from: BUSINESS_PHONE, to: OWNER_PHONE, body });
  await pool.query({
    name: "end_sms",
    text: "UPDATE sms_attempts SET sid = $2, sent_at = now() WHERE id = $1",
    values: [rows[0].id, sid],
  });
}

process.once("SIGTERM", async () => {
  await connection.close();
  await pool.end();
  process.exit(0);
});

await migrate();
await channel.prefetch(10);
await channel.consume(QUEUE, async (delivery) => {
  if (!delivery) {
    return;
  }
  try {
    await sendOnce(delivery.properties.messageId, smsText(JSON.parse(delivery.content.toString())));
    channel.ack(delivery);
  } catch (error) {
    console.error(error);
    channel.nack(delivery, false, !delivery.fields.redelivered);
  }
});
console.log("notifier ready");
