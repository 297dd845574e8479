/** The chat server. Accepts customers' messages over HTTP and Socket.IO. */
import { createServer } from "node:http";
import express from "express";
import { Server } from "socket.io";
import { setting } from "./config.js";
import { findConversation, migrate, pool, storeMessage } from "./db.js";
import { channel, connection, publish } from "./events.js";

const app = express();
const server = createServer(app);
const io = new Server(server, { serveClient: false, perMessageDeflate: false });

/**
 * @param {Record<string, unknown>} input
 * @returns {import("./db.js").Draft}
 */
function parseDraft({ visitorId, name = "Visitor", body, urgent = false }) {
  if (isText(visitorId, 64) && isText(name, 80) && isText(body, 4_000) && typeof urgent === "boolean") {
    return { visitorId, name, body, urgent };
  }
  throw new Error("invalid message");
}

/**
 * @param {unknown} value
 * @param {number} maxLength
 * @returns {value is string}
 */
function isText(value, maxLength) {
  return typeof value === "string" && value.length > 0 && value.length <= maxLength;
}

/** @param {number} conversationId */
const room = (conversationId) => `conversation:${conversationId}`;

/**
 * Stores the message, publishes its event, and then broadcasts it. A crash between the first two steps loses the text.
 * @param {Record<string, unknown>} input
 */
async function acceptMessage(input) {
  const draft = parseDraft(input);
  const { name, body, urgent } = draft;
  const { isNew, ...stored } = await storeMessage(draft);
  const { conversationId } = stored;
  if (urgent || isNew) {
    await publish({ type: urgent ? "urgent_chat" : "new_chat", conversationId, name, body });
  }
  io.to(room(conversationId)).emit("chat:message", { ...stored, sender: "visitor", body, urgent });
  return stored;
}

app.disable("x-powered-by");
app.use(express.json({ limit: "16kb" }));
app.get("/health", (_request, response) => void response.json({ ok: true }));
app.post("/api/chat/messages", (request, response, next) => {
  acceptMessage(request.body).then((stored) => response.status(201).json(stored), next);
});

io.on("connection", async (socket) => {
  const { visitorId } = socket.handshake.auth;
  socket.on("chat:message", (input, acknowledge) => {
    acceptMessage({ ...input, visitorId }).then(
      (stored) => acknowledge({ ok: true, ...stored }),
      (error) => acknowledge({ ok: false, error: error.message }),
    );
  });
  const conversationId = await findConversation(visitorId);
  if (conversationId) {
    socket.join(room(conversationId));
  }
});

process.once("SIGTERM", async () => {
  io.close();
  await channel.waitForConfirms();
  await connection.close();
  await pool.end();
  process.exit(0);
});

await migrate();
server.listen(Number(setting("PORT")), "127.0.0.1", 4_096);
