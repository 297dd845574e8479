/** Fake admin-api on a free port. Serves the built admin panel with a copy of its CSP, and simulates outages. */
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { extname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { WebSocketServer } from "ws";
import { clockScript } from "../clock.ts";
import { FakeDb } from "./db.ts";
import { type FakeResponse, problem } from "./route-helpers.ts";
import { ROUTES } from "./routes.ts";

const DIST = join(import.meta.dirname, "../../../admin/dist/");
const CONTENT_TYPES: Record<string, string> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".webmanifest": "application/manifest+json",
};
const buildCsp = (chatOrigin: string) =>
  [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    `img-src 'self' data: blob: ${chatOrigin}`,
    `media-src blob: ${chatOrigin}`,
    "connect-src 'self'",
    "font-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types deskbell",
  ].join("; ");

const WORKER_CSP = "default-src 'none'; connect-src 'self'; img-src 'self'; frame-ancestors 'none'";

/** Read from the real API's OpenAPI document. */
const ADMIN_ONLY_ROUTES = readAdminOnlyRoutes();

function readAdminOnlyRoutes(): { method: string; path: RegExp }[] {
  const file = join(import.meta.dirname, "../../../api-client/openapi/admin-api.json");
  const { paths } = JSON.parse(readFileSync(file, "utf8")) as {
    paths: Record<string, Record<string, { description?: string }>>;
  };
  return Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations)
      .filter(([, { description }]) => description?.includes("For admins."))
      .map(([method]) => ({
        method: method.toUpperCase(),
        path: new RegExp(`^${path.replace(/\{\w+\}/g, "[^/]+")}$`),
      })),
  );
}

const isAdminOnly = (method: string, pathname: string) =>
  ADMIN_ONLY_ROUTES.some((route) => route.method === method && route.path.test(pathname));

export class FakeAdmin {
  db = new FakeDb();
  /** When true, connections are dropped without a response. */
  down = false;
  /** API responses wait for this promise. */
  gate: Promise<void> = Promise.resolve();
  /** Queued responses for the next non-GET requests. */
  rejections: FakeResponse[] = [];
  /** Fixed responses, keyed by method and path. */
  stubs = new Map<string, FakeResponse>();
  requests: string[] = [];
  /** Overrides for built files, by path. */
  files = new Map<string, string>();
  #server = createServer((request, response) => void this.#respond(request, response));
  #connections = new Set<Socket>();

  static async listen(): Promise<FakeAdmin> {
    const fake = new FakeAdmin();
    await new Promise<void>((resolve) => fake.#server.listen(0, "127.0.0.1", resolve));
    fake.db.files.origin = fake.url.replace("127.0.0.1", "localhost");
    return fake;
  }

  private constructor() {
    const sockets = new WebSocketServer({ noServer: true });
    this.#server.on("connection", (socket) => {
      this.#connections.add(socket);
      socket.on("close", () => this.#connections.delete(socket));
    });
    this.#server.on("upgrade", (request, socket, head) => {
      if (this.down || request.url !== "/api/v1/live") {
        return socket.destroy();
      }
      sockets.handleUpgrade(request, socket, head, (live) => {
        if (this.db.loggedIn) {
          this.db.live.connect(live);
        } else {
          live.close(4401);
        }
      });
    });
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Discards all data and faults, and keeps the port. */
  reset(): void {
    const { origin } = this.db.files;
    this.db = new FakeDb();
    this.db.files.origin = origin;
    this.down = false;
    this.gate = Promise.resolve();
    this.rejections = [];
    this.requests = [];
    this.stubs.clear();
    this.files.clear();
  }

  /** Holds API responses until the returned function is called. */
  hold(): () => void {
    const { promise, resolve: release } = Promise.withResolvers<void>();
    this.gate = promise;
    return () => release();
  }

  /** Simulates `kill -9`: drops sockets without a close frame and stops responding. */
  crash(): void {
    this.down = true;
    this.db.live.terminateAll();
  }

  async close(): Promise<void> {
    for (const socket of this.#connections) {
      socket.destroy();
    }
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? "/", this.url);
    this.requests.push(`${request.method} ${url.pathname}${url.search}`);
    if (this.down) {
      return void request.socket.destroy();
    }
    if (url.pathname.startsWith("/files/")) {
      return this.db.files.serve(url, request, response);
    }
    if (!url.pathname.startsWith("/api/")) {
      return this.#serveFile(response, url.pathname);
    }
    await this.gate;
    const bytes = await buffer(request).catch(() => Buffer.of());
    if (this.down) {
      return void request.socket.destroy();
    }
    const isFile = request.headers["content-type"] === "application/octet-stream";
    const body = isFile ? { bytes } : (JSON.parse(String(bytes) || "{}") as Record<string, unknown>);
    const { status, body: responseBody, headers = {} } = this.#handle(request.method ?? "GET", url, body);
    const type = status >= 400 ? "application/problem+json" : "application/json";
    response.writeHead(status, { "Content-Type": type, ...headers });
    response.end(responseBody === undefined ? undefined : JSON.stringify(responseBody));
  }

  #handle(
    method: string,
    { pathname, searchParams: query }: URL,
    body: Record<string, unknown>,
  ): FakeResponse {
    const rejection = method === "GET" ? undefined : this.rejections.shift();
    if (rejection) {
      return rejection;
    }
    const stub = this.stubs.get(`${method} ${pathname}`);
    if (stub) {
      return stub;
    }
    for (const { method: routeMethod, path, handle, isPublic } of ROUTES) {
      const match = routeMethod === method ? path.exec(pathname) : null;
      if (!match) {
        continue;
      }
      if (!isPublic && !this.db.loggedIn) {
        return problem("unauthorized");
      }
      if (this.db.me.role !== "admin" && isAdminOnly(method, pathname)) {
        return problem("forbidden");
      }
      return handle({ db: this.db, origin: this.url, params: match.groups ?? {}, query, body });
    }
    return problem("not_found");
  }

  /** Paths without an extension get index.html. */
  async #serveFile(response: ServerResponse, path: string): Promise<void> {
    const name = extname(path) === "" ? "/index.html" : path;
    const read = (suffix: string) => readFile(join(DIST, name + suffix));
    const type = CONTENT_TYPES[extname(name)] ?? "text/plain";
    const csp = name === "/sw.js" ? WORKER_CSP : buildCsp(this.db.files.origin);
    const headers = { "Content-Type": type, "Content-Security-Policy": csp };
    try {
      const override = this.files.get(name);
      if (override !== undefined) {
        return void response.writeHead(200, headers).end(override);
      }
      if (name === "/sw.js") {
        return void response.writeHead(200, headers).end(clockScript() + (await read("")));
      }
      const compressed = await read(".br").catch(() => undefined);
      const encoding = compressed ? { "Content-Encoding": "br" } : {};
      response.writeHead(200, { ...headers, ...encoding }).end(compressed ?? (await read("")));
    } catch {
      response.writeHead(404).end();
    }
  }
}
