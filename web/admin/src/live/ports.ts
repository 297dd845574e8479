/** The engine's browser I/O: WebSocket, HTTP, and storage. */
import { api, the } from "../api/client.ts";
import { Problem } from "../api/problem.ts";
import { offline } from "../offline/part.ts";
import { MissingPart } from "../ui/part.tsx";
import type { Ports, SocketEvents } from "./engine.ts";
import { keptAnswers } from "./kept-answers.ts";
import { isLate, SEND_LOCK, SEND_TIMEOUT_MS, type Stored } from "./state.ts";

export function browserPorts(userId: string, tell: Ports["tell"]): Ports {
  return {
    openSocket,
    readMessages: (id, after_seq, limit) =>
      the(
        api.GET("/api/v1/conversations/{id}/messages", {
          params: { path: { id }, query: { after_seq, limit } },
        }),
      ),
    async storeAnswer(answer) {
      const send = async () =>
        isLate(answer, Date.now()) ? (await offline()).sendChecked(answer, userId) : sendFresh(answer);
      // Without HTTPS, there are no Web Locks and no service worker.
      return navigator.locks?.request(SEND_LOCK, { mode: "shared" }, send) ?? send();
    },
    refusalOf,
    memory: keptAnswers(userId),
    random: Math.random,
    newId,
    tell,
  };
}

function sendFresh({ conversationId: id, clientId, body, files, claim = false }: Stored) {
  return the(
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
  const socket = new WebSocket(url);
  socket.onopen = () => events.opened();
  socket.onmessage = ({ data }) => events.frame(data);
  socket.onclose = ({ code }) => events.closed(code);
  return {
    send(text: string) {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    close() {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close(1000);
    },
  };
}

function refusalOf(error: unknown): ReturnType<Ports["refusalOf"]> {
  if (error instanceof MissingPart) return { kind: "refused", reason: "Reload the page to send it." };
  if (!(error instanceof Problem) || error.status === 0) return { kind: "passing", retryAfterMs: 0 };
  if (error.status === 401) return "expired";
  // Retrying until storage is available would block later replies.
  if (error.code === "files_off" || error.code === "files_full")
    return {
      kind: "refused",
      reason: "Attachments are unavailable right now. Edit your reply and send it without them.",
    };
  if (error.isPassing)
    return {
      kind: "passing",
      retryAfterMs: (error.retryAfterS ?? 0) * 1000,
      reason: "Waiting for the server",
    };
  return { kind: "refused", reason: error.fields.body ?? error.message };
}
