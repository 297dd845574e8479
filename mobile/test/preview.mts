/**
 * Serves a browser build of the app, for looking at its screens without a phone. API requests are proxied to the admin
 * panel, because browsers can call it only from its own origin.
 */
import { execFileSync } from "node:child_process";
import { createReadStream, existsSync, statSync } from "node:fs";
import { createServer, type IncomingMessage, request } from "node:http";
import { connect } from "node:net";

const [address = "http://localhost:8081", port = "8095"] = process.argv.slice(2);
const admin = new URL(address);

execFileSync("npx", ["expo", "export", "--platform", "web", "--output-dir", "dist/web"], {
  stdio: "inherit",
});

const forwarded = ({ headers }: IncomingMessage) => ({ ...headers, host: admin.host, origin: admin.origin });

const server = createServer((incoming, response) => {
  const { pathname, search } = new URL(incoming.url ?? "/", admin);
  if (!pathname.startsWith("/api/")) {
    const file = `dist/web${pathname}`;
    createReadStream(existsSync(file) && statSync(file).isFile() ? file : "dist/web/index.html").pipe(
      response,
    );
    return;
  }
  const options = { method: incoming.method, path: pathname + search, headers: forwarded(incoming) };
  const outgoing = request(admin.origin, options, (reply) =>
    reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
  );
  incoming.pipe(outgoing).on("error", () => response.destroy());
});

server.on("upgrade", (incoming, socket) => {
  const upstream = connect(Number(admin.port), admin.hostname);
  const headers = Object.entries(forwarded(incoming)).map(([name, value]) => `${name}: ${value}\r\n`);
  upstream.write(`GET ${incoming.url} HTTP/1.1\r\n${headers.join("")}\r\n`);
  socket
    .on("error", () => upstream.destroy())
    .pipe(upstream)
    .on("error", () => socket.destroy())
    .pipe(socket);
});

server.listen(Number(port), "127.0.0.1", () =>
  console.log(`Open http://localhost:${port}, and use it as the server address.`),
);
