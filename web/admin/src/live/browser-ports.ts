/** The engine's browser I/O: WebSocket, HTTP, and storage. */

import { classifyError } from "@deskbell/core/live/classify-error.ts";
import type { Ports, SocketEvents } from "@deskbell/core/live/engine.ts";
import { isLate, SEND_LOCK, SEND_TIMEOUT_MS, type StoredReply } from "@deskbell/core/live/state.ts";
import { adaptWebSocket } from "@deskbell/core/live/web-socket.ts";
import { api, unwrap } from "../api/client.ts";
import { loadOffline } from "../offline/lazy.ts";
import { ChunkLoadError } from "../ui/lazy-import.tsx";
import { replyStorage } from "./reply-storage.ts";

export function browserPorts(userId: string, emit: Ports["emit"]): Ports {
  return {
    openSocket,
    fetchMessages: (id, after_seq, limit) =>
      unwrap(
        api.GET("/api/v1/conversations/{id}/messages", {
          params: { path: { id }, query: { after_seq, limit } },
        }),
      ),
    async sendReply(reply) {
      const send = async () =>
        isLate(reply, Date.now()) ? (await loadOffline()).sendQueuedReply(reply, userId) : postReply(reply);
      // Without HTTPS, there are no Web Locks and no service worker.
      return navigator.locks?.request(SEND_LOCK, { mode: "shared" }, send) ?? send();
    },
    classifyError: (error) =>
      error instanceof ChunkLoadError
        ? { kind: "refused", reason: "Reload the page to send it." }
        : classifyError(error),
    storage: replyStorage(userId),
    random: Math.random,
    newId,
    emit,
  };
}

function postReply({ conversationId: id, clientId, body, files, claim = false }: StoredReply) {
  return unwrap(
    api.POST("/api/v1/conversations/{id}/messages", {
      params: { path: { id } },
      body: { client_message_id: clientId, body, claim, ...(files && { files }) },
      signal: AbortSignal.timeout(SEND_TIMEOUT_MS),
    }),
  );
}

export function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

function openSocket(events: SocketEvents) {
  const url = new URL("/api/v1/live", location.href);
  url.protocol = url.protocol.replace("http", "ws");
  return adaptWebSocket(new WebSocket(url), events);
}
