/** Fake chat-api on a free port. Serves the built widget, and simulates delays, errors, and outages. */
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { extname } from "node:path";
import type { SendMessageRequest } from "@deskbell/api-client";
import { WebSocketServer } from "ws";
import type { ServerSettings } from "../../widget/src/contract.ts";
import { FakeChat } from "./chat.ts";
import { FakeFiles } from "./files.ts";
import { FakePostChat } from "./post-chat.ts";

const DIST = new URL("../../widget/dist/", import.meta.url);
const CONTENT_TYPES: Record<string, string> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

const CHAT_CSP =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; media-src 'self' blob:; connect-src 'self'; " +
  "require-trusted-types-for 'script'; trusted-types 'none'";

type SendJson = (status: number, body: object) => void;

interface SitePage {
  html: string;
  headers: Record<string, string>;
}

const asksForRollover = ({ url = "" }: IncomingMessage) => url.includes("rollover=true");

export class FakeServer {
  chat = new FakeChat();
  readonly postChat = new FakePostChat();
  readonly files = new FakeFiles(this);
  /** When true, connections are dropped without a response. */
  down = false;
  /** API responses wait for this promise. */
  gate: Promise<void> = Promise.resolve();
  /** Queued errors for the next write requests. */
  rejections: { status: number; body: object; retryAfterS?: number }[] = [];
  /** How many upcoming messages to store and then drop the connection without responding. */
  responsesToDrop = 0;
  requests: string[] = [];
  /** The `seen_seq` of each successful poll. */
  polls: (string | null)[] = [];
  /** The only valid chat link token. */
  linkToken = "Ab3_dEf-Gh1jKlMn0pQrSw";
  linkLocale: string | null = null;
  /** The reason given each time the link was revoked. */
  revocations: (string | null)[] = [];
  /** Template values for the standalone chat page. */
  chatPage: Record<string, string> = {
    name: "Harbor Plumbing",
    colour: "#0b5c8a",
    phone: "(415) 555-0100",
    phone_uri: "tel:+14155550100",
  };
  /** Widget settings, as configured in the admin panel. */
  appearance: Omit<ServerSettings, "src"> = { colour: "#0b5c8a" };
  #pages = new Map<string, SitePage>();
  #server = createServer((request, response) => void this.#respond(request, response));
  #connections = new Set<Socket>();

  static async listen(): Promise<FakeServer> {
    const fake = new FakeServer();
    await new Promise<void>((resolve) => fake.#server.listen(0, "127.0.0.1", resolve));
    return fake;
  }

  private constructor() {
    const sockets = new WebSocketServer({ noServer: true });
    this.#server.on("connection", (socket) => {
      this.#connections.add(socket);
      socket.on("close", () => this.#connections.delete(socket));
    });
    this.#server.on("upgrade", (request, socket, head) => {
      if (this.down) {
        return socket.destroy();
      }
      sockets.handleUpgrade(request, socket, head, (live) =>
        this.chat.connect(live, asksForRollover(request)),
      );
    });
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Registers an HTML page of the host website. */
  addPage(path: string, html: string, headers: Record<string, string> = {}): void {
    this.#pages.set(path, { html, headers });
  }

  async loader(): Promise<string> {
    const served: ServerSettings = { src: `${this.url}/widget.js`, ...this.appearance };
    return (await readFile(new URL("widget.js", DIST), "utf8")).replace("__SERVED__", JSON.stringify(served));
  }

  /** Simulates `kill -9`: drops sockets without a close frame and stops responding. */
  crash(): void {
    this.down = true;
    this.chat.terminateSockets();
  }

  async close(): Promise<void> {
    for (const socket of this.#connections) {
      socket.destroy();
    }
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? "/", this.url);
    this.requests.push(`${request.method} ${pathname}`);
    if (this.down) {
      return void request.socket.destroy();
    }
    response.setHeader("Access-Control-Allow-Origin", "*");
    response.setHeader("Access-Control-Allow-Headers", "authorization, content-type");
    response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE");
    response.setHeader("Access-Control-Expose-Headers", "Retry-After");
    if (request.method === "OPTIONS") {
      return void response.writeHead(204).end();
    }
    if (pathname.includes("/files/")) {
      return this.files.respond(request, response, pathname);
    }
    if (pathname.startsWith("/api/")) {
      return this.#handleApi(request, response, pathname);
    }
    if (pathname === "/chat" || pathname.startsWith("/c/")) {
      return this.#serveChatPage(response);
    }
    const page = this.#pages.get(pathname);
    if (page) {
      return void response
        .writeHead(200, { "Content-Type": CONTENT_TYPES[".html"], ...page.headers })
        .end(page.html);
    }
    if (pathname === "/widget.js") {
      return void response.writeHead(200, { "Content-Type": CONTENT_TYPES[".js"] }).end(await this.loader());
    }
    await this.#serveFile(response, pathname === "/demo" ? "/demo/index.html" : pathname);
  }

  async #serveFile(response: ServerResponse, path: string): Promise<void> {
    try {
      const compressed = await readFile(new URL(`.${path}.br`, DIST));
      const headers = {
        "Content-Type": CONTENT_TYPES[extname(path)] ?? "text/plain",
        "Content-Encoding": "br",
      };
      response.writeHead(200, headers).end(compressed);
    } catch {
      response.writeHead(404).end();
    }
  }

  async #serveChatPage(response: ServerResponse): Promise<void> {
    const html = await readFile(new URL("chat/index.html", DIST), "utf8");
    response.writeHead(200, { "Content-Type": CONTENT_TYPES[".html"], "Content-Security-Policy": CHAT_CSP });
    response.end(html.replace(/{{(\w+)}}/g, (_, name) => this.chatPage[name] ?? ""));
  }

  #listMessages(request: IncomingMessage, json: SendJson): void {
    const query = new URL(request.url ?? "/", this.url).searchParams;
    this.polls.push(query.get("seen_seq"));
    json(200, { messages: this.chat.log.slice(Number(query.get("after_seq"))), has_more: false });
  }

  #handleContact(request: IncomingMessage, json: SendJson, change?: string): void {
    if (request.headers.authorization !== `Bearer ${this.chat.token}`) {
      return json(404, { code: "conversation_not_found" });
    }
    if (change) {
      this.chat.changeContact(JSON.parse(change));
    }
    json(200, { ...this.chat.contact, ...this.chat.tokenProblemFields(JSON.parse(change || "{}")) });
  }

  #handlePostChat(request: IncomingMessage, json: SendJson, action: string, text = ""): void {
    if (request.headers.authorization !== `Bearer ${this.chat.token}`) {
      return json(404, { code: "conversation_not_found" });
    }
    json(...this.postChat.respond(this.chat, action, text));
  }

  #handleLink(request: IncomingMessage, json: SendJson): void {
    const { pathname, searchParams } = new URL(request.url ?? "/", this.url);
    if (pathname !== `/api/v1/links/${this.linkToken}`) {
      return json(404, { code: "link_not_found" });
    }
    if (request.method === "DELETE") {
      this.revocations.push(searchParams.get("reason"));
      return json(204, {});
    }
    json(201, {
      conversation_id: this.chat.conversationId,
      visitor_token: this.chat.token,
      locale: this.linkLocale,
    });
  }

  async #handleApi(request: IncomingMessage, response: ServerResponse, path: string): Promise<void> {
    await this.gate;
    const json = (status: number, body: object) =>
      void response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
    if (path === "/api/v1/widget") {
      return json(200, this.chat.info);
    }
    if (path.endsWith("/after-chat")) {
      return this.#handlePostChat(request, json, "after-chat");
    }
    const isContact = path.endsWith("/contact");
    if (request.method === "GET") {
      return isContact ? this.#handleContact(request, json) : this.#listMessages(request, json);
    }
    let text = "";
    for await (const chunk of request) {
      text += chunk;
    }
    const rejection = this.rejections.shift();
    if (rejection) {
      if (rejection.retryAfterS) {
        response.setHeader("Retry-After", rejection.retryAfterS);
      }
      return json(rejection.status, rejection.body);
    }
    if (isContact) {
      return this.#handleContact(request, json, text);
    }
    for (const action of ["rating", "transcript"]) {
      if (path.endsWith(`/${action}`)) {
        return this.#handlePostChat(request, json, action, text);
      }
    }
    if (path.startsWith("/api/v1/links/")) {
      return this.#handleLink(request, json);
    }
    const body = JSON.parse(text) as Record<string, unknown>;
    const { client_message_id, body: messageBody, files } = body as SendMessageRequest;
    const store = () => this.chat.store(client_message_id, messageBody, files);
    if (this.responsesToDrop > 0) {
      this.responsesToDrop -= 1;
      store();
      return void request.socket.destroy();
    }
    if (path === "/api/v1/conversations") {
      const message = this.chat.start(body);
      if (message === "conflict") {
        return json(409, { code: "client_message_id_conflict" });
      }
      return json(201, {
        conversation_id: this.chat.conversationId,
        visitor_token: this.chat.token,
        message,
        ...this.chat.tokenProblemFields(body),
      });
    }
    if (request.headers.authorization !== `Bearer ${this.chat.token}`) {
      return json(404, { code: "conversation_not_found" });
    }
    if (this.chat.isExpired && asksForRollover(request)) {
      return json(409, { code: "conversation_expired" });
    }
    json(201, store());
  }
}
