import { randomUUID } from "node:crypto";
import amqp from "amqplib";
import { setting } from "./config.js";

/** @typedef {{ type: "new_chat" | "urgent_chat", conversationId: number, name: string, body: string }} ChatEvent */

const EXCHANGE = "chat.events";
export const QUEUE = "chat.notifications";

export const connection = await amqp.connect(setting("AMQP_URL"));
export const channel = await connection.createConfirmChannel();
await channel.assertExchange(EXCHANGE, "topic", { durable: true });
// A quorum queue, like Deskbell's, so each event is on disk before it's delivered.
await channel.assertQueue(QUEUE, { durable: true, arguments: { "x-queue-type": "quorum" } });
await channel.bindQueue(QUEUE, EXCHANGE, "chat.*");

/**
 * Resolves when the broker has confirmed the event.
 * @param {ChatEvent} event
 * @returns {Promise<void>}
 */
export function publish(event) {
  return new Promise((resolve, reject) => {
    channel.publish(
      EXCHANGE,
      `chat.${event.type}`,
      Buffer.from(JSON.stringify(event)),
      { persistent: true, contentType: "application/json", messageId: randomUUID() },
      (error) => (error ? reject(error) : resolve()),
    );
  });
}
