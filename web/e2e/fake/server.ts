/** Fake chat-api on a free port. Serves the built widget, and simulates delays, errors, and outages. */
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { extname } from "node:path";
import type { SendMessage } from "@deskbell/api-client";
import { WebSocketServer } from "ws";
import type { Served } from "../../widget/src/contract.ts";
import { FakeAfterChat } from "./after-chat.ts";
import { FakeChat } from "./chat.ts";
import { FakeFiles } from "./files.ts";

const DIST = new URL("../../widget/dist/", import.meta.url);
const TYPES: Record<string, string> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

const CHAT_POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; media-src 'self' blob:; connect-src 'self'; " +
  "require-trusted-types-for 'script'; trusted-types 'none'";

type Json = (status: number, body: object) => void;

interface Page {
  html: string;
  headers: Record<string, string>;
}

export class FakeServer {
  chat = new FakeChat();
  readonly after = new FakeAfterChat();
  readonly files = new FakeFiles(this);
  /** When true, connections are dropped without a response. */
  down = false;
  /** API responses wait for this promise. */
  gate: Promise<void> = Promise.resolve();
  /** Queued errors for the next write requests. */
  refusals: { status: number; body: object; retryAfterS?: number }[] = [];
  /** How many upcoming messages to store and then drop the connection without responding. */
  lostAnswers = 0;
  requests: string[] = [];
  /** Simulates a release without contact details, links, or `seen_seq`. */
  earlier = false;
  /** The `seen_seq` of each successful poll. */
  polls: (string | null)[] = [];
  /** The only valid chat link token. */
  link = "Ab3_dEf-Gh1jKlMn0pQrSw";
  linkLocale: string | null = null;
  /** The reason given each time the link was revoked. */
  withdrawals: (string | null)[] = [];
  /** Template values for the standalone chat page. */
  chatPage: Record<string, string> = {
    name: "Harbor Plumbing",
    colour: "#0b5c8a",
    phone: "(415) 555-0100",
    phone_uri: "tel:+14155550100",
  };
  /** Widget settings, as configured in the admin panel. */
  look: Omit<Served, "src"> = { colour: "#0b5c8a" };
  #pages = new Map<string, Page>();
  #server = createServer((request, response) => void this.#answer(request, response));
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
      if (this.down) return socket.destroy();
      sockets.handleUpgrade(request, socket, head, (live) => this.chat.connect(live));
    });
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Registers an HTML page of the host website. */
  page(path: string, html: string, headers: Record<string, string> = {}): void {
    this.#pages.set(path, { html, headers });
  }

  async loader(): Promise<string> {
    const served: Served = { src: `${this.url}/widget.js`, ...this.look };
    return (await readFile(new URL("widget.js", DIST), "utf8")).replace("__SERVED__", JSON.stringify(served));
  }

  /** Simulates `kill -9`: drops sockets without a close frame and stops responding. */
  die(): void {
    this.down = true;
    this.chat.cutSockets();
  }

  async close(): Promise<void> {
    for (const socket of this.#connections) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? "/", this.url);
    this.requests.push(`${request.method} ${pathname}`);
    if (this.down) return void request.socket.destroy();
    response.setHeader("Access-Control-Allow-Origin", "*");
    response.setHeader("Access-Control-Allow-Headers", "authorization, content-type");
    response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE");
    response.setHeader("Access-Control-Expose-Headers", "Retry-After");
    if (request.method === "OPTIONS") return void response.writeHead(204).end();
    if (pathname.includes("/files/")) return this.files.answer(request, response, pathname);
    if (pathname.startsWith("/api/")) return this.#api(request, response, pathname);
    if (pathname === "/chat" || pathname.startsWith("/c/")) return this.#chatPage(response);
    const page = this.#pages.get(pathname);
    if (page)
      return void response.writeHead(200, { "Content-Type": TYPES[".html"], ...page.headers }).end(page.html);
    if (pathname === "/widget.js")
      return void response.writeHead(200, { "Content-Type": TYPES[".js"] }).end(await this.loader());
    await this.#file(response, pathname === "/demo" ? "/demo/index.html" : pathname);
  }

  async #file(response: ServerResponse, path: string): Promise<void> {
    try {
      const coded = await readFile(new URL(`.${path}.br`, DIST));
      const headers = { "Content-Type": TYPES[extname(path)] ?? "text/plain", "Content-Encoding": "br" };
      response.writeHead(200, headers).end(coded);
    } catch {
      response.writeHead(404).end();
    }
  }

  async #chatPage(response: ServerResponse): Promise<void> {
    const html = await readFile(new URL("chat/index.html", DIST), "utf8");
    response.writeHead(200, { "Content-Type": TYPES[".html"], "Content-Security-Policy": CHAT_POLICY });
    response.end(html.replace(/{{(\w+)}}/g, (_, name) => this.chatPage[name] ?? ""));
  }

  #info(): object {
    const { answers_by, text_terms, contact_first, files_allowed, reads_heic, ...earlier } = this.chat.info;
    return this.earlier ? earlier : this.chat.info;
  }

  #page(request: IncomingMessage, json: Json): void {
    const query = new URL(request.url ?? "/", this.url).searchParams;
    if (this.earlier && query.has("seen_seq")) return json(400, { code: "invalid_query" });
    this.polls.push(query.get("seen_seq"));
    json(200, { messages: this.chat.log.slice(Number(query.get("after_seq"))), has_more: false });
  }

  #contact(request: IncomingMessage, json: Json, change?: string): void {
    if (this.earlier || request.headers.authorization !== `Bearer ${this.chat.token}`)
      return json(404, { code: "conversation_not_found" });
    if (change) this.chat.changeContact(JSON.parse(change));
    json(200, { ...this.chat.contact, ...this.chat.problemWith(JSON.parse(change || "{}")) });
  }

  #afterChat(request: IncomingMessage, json: Json, what: string, text = ""): void {
    if (this.earlier || request.headers.authorization !== `Bearer ${this.chat.token}`)
      return json(404, { code: "conversation_not_found" });
    json(...this.after.answer(this.chat, what, text));
  }

  #link(request: IncomingMessage, json: Json): void {
    const { pathname, searchParams } = new URL(request.url ?? "/", this.url);
    if (pathname !== `/api/v1/links/${this.link}`) return json(404, { code: "link_not_found" });
    if (request.method === "DELETE") {
      this.withdrawals.push(searchParams.get("reason"));
      return json(204, {});
    }
    json(201, {
      conversation_id: this.chat.conversationId,
      visitor_token: this.chat.token,
      locale: this.linkLocale,
    });
  }

  async #api(request: IncomingMessage, response: ServerResponse, path: string): Promise<void> {
    await this.gate;
    const json = (status: number, body: object) =>
      void response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
    if (path === "/api/v1/widget") return json(200, this.#info());
    if (path.endsWith("/after-chat")) return this.#afterChat(request, json, "after-chat");
    const isContact = path.endsWith("/contact");
    if (request.method === "GET") return isContact ? this.#contact(request, json) : this.#page(request, json);
    let text = "";
    for await (const chunk of request) text += chunk;
    const refusal = this.refusals.shift();
    if (refusal) {
      if (refusal.retryAfterS) response.setHeader("Retry-After", refusal.retryAfterS);
      return json(refusal.status, refusal.body);
    }
    if (isContact) return this.#contact(request, json, text);
    for (const what of ["rating", "transcript"])
      if (path.endsWith(`/${what}`)) return this.#afterChat(request, json, what, text);
    if (path.startsWith("/api/v1/links/")) return this.#link(request, json);
    const body = JSON.parse(text) as Record<string, unknown>;
    const { client_message_id, body: words, files } = body as SendMessage;
    const store = () => this.chat.store(client_message_id, words, files);
    if (this.lostAnswers > 0) {
      this.lostAnswers -= 1;
      store();
      return void request.socket.destroy();
    }
    if (path === "/api/v1/conversations") {
      const message = this.chat.start(body);
      if (message === "conflict") return json(409, { code: "client_message_id_conflict" });
      return json(201, {
        conversation_id: this.chat.conversationId,
        visitor_token: this.chat.token,
        message,
        ...this.chat.problemWith(body),
      });
    }
    if (request.headers.authorization !== `Bearer ${this.chat.token}`)
      return json(404, { code: "conversation_not_found" });
    json(201, store());
  }
}
