/** Fake admin-api WebSocket. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { WebSocket } from "ws";
import type { FakeDb } from "./db.ts";

type ClientFrame = Schemas["ClientFrame"];
type ServerFrame = Schemas["ServerFrame"];
type Agent = Schemas["PresentAgent"];

export class FakeLive {
  /** Frames received, for assertions. */
  received: ClientFrame[] = [];
  /** Teammates who are online. */
  teammates: Agent[] = [];
  #sockets = new Map<WebSocket, Set<string>>();
  #viewing: string | null = null;

  constructor(readonly db: FakeDb) {}

  get connections(): number {
    return this.#sockets.size;
  }

  connect(socket: WebSocket): void {
    socket.on("close", () => this.#sockets.delete(socket));
    socket.on("message", (data) => {
      const frame = JSON.parse(String(data)) as ClientFrame;
      this.received.push(frame);
      this.#handle(socket, frame);
    });
  }

  closeAll(code: number): void {
    for (const socket of this.#sockets.keys()) {
      socket.close(code);
    }
    this.#sockets.clear();
  }

  terminateAll(): void {
    for (const socket of this.#sockets.keys()) {
      socket.terminate();
    }
    this.#sockets.clear();
  }

  broadcast(frame: ServerFrame): void {
    for (const socket of this.#sockets.keys()) {
      send(socket, frame);
    }
  }

  broadcastToFollowers(frame: ServerFrame & { conversation_id: string }): void {
    for (const [socket, followed] of this.#sockets) {
      if (followed.has(frame.conversation_id)) {
        send(socket, frame);
      }
    }
  }

  broadcastPresence(): void {
    const { id, name, away_until = null } = this.db.me;
    const me: Agent = { id, name, away_until, looking_at: this.#viewing };
    this.broadcast({ type: "presence", agents: [me, ...this.teammates] });
  }

  #handle(socket: WebSocket, frame: ClientFrame): void {
    switch (frame.type) {
      case "hello": {
        this.#sockets.set(socket, new Set());
        const { id, name } = this.db.me;
        send(socket, { type: "welcome", me: { id, name }, epoch: "first" });
        return this.broadcastPresence();
      }
      case "follow":
        this.#sockets.get(socket)?.add(frame.conversation_id);
        for (const message of this.db.messagesOf(frame.conversation_id).slice(frame.after_seq)) {
          send(socket, { type: "message", conversation_id: frame.conversation_id, message });
        }
        return;
      case "unfollow":
        return void this.#sockets.get(socket)?.delete(frame.conversation_id);
      case "looking":
        this.#viewing = frame.conversation_id;
        return this.broadcastPresence();
      case "seen":
        return this.db.markSeenByAgent(frame.conversation_id, frame.seq);
    }
  }
}

function send(socket: WebSocket, frame: ServerFrame): void {
  socket.send(JSON.stringify(frame));
}
