/**
 * A slow network, as TCP proxies that share one link. Unlike DevTools throttling, it also applies to service workers
 * and WebSockets. Opening a connection takes no time.
 */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

const ROUND_TRIP_MS = 150;
const BYTES_PER_MS = 4_000 / 8;
/** Large responses are split, so that they share the link with other connections. */
const PACKET_BYTES = 4_096;

/** A request and its response, in Unix milliseconds as the browser sees them. */
interface Exchange {
  start: number;
  end?: number;
}

/** One direction of the link. */
class Lane {
  #freeAt = 0;

  /** Calls `onArrival` with each packet's arrival time. */
  async forward(from: Socket, to: Socket, onArrival: (at: number) => void): Promise<void> {
    let delivered = Promise.resolve();
    for await (const chunk of from.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      for (let offset = 0; offset < chunk.length; offset += PACKET_BYTES) {
        const packet = chunk.subarray(offset, offset + PACKET_BYTES);
        const sentAt = Math.max(now(), this.#freeAt) + packet.length / BYTES_PER_MS;
        const arrivesAt = sentAt + ROUND_TRIP_MS / 2;
        this.#freeAt = sentAt;
        onArrival(arrivesAt);
        delivered = delivered.then(() => until(arrivesAt)).then(() => void to.write(packet));
        // Queue the next packet just early enough to keep the link busy.
        await until(sentAt - 2);
      }
    }
    await delivered;
    to.end();
  }
}

export class SlowNetwork {
  readonly #up = new Lane();
  readonly #down = new Lane();
  readonly #exchanges: Exchange[] = [];

  /** Returns the URL that reaches the local server on `port` over this network. */
  async proxy({ port, proxyPort }: { port: number; proxyPort: number }): Promise<string> {
    const server = createServer({ noDelay: true, allowHalfOpen: true }, (browser) =>
      this.#relay(browser, connect({ host: "127.0.0.1", port, noDelay: true, allowHalfOpen: true })),
    );
    await once(server.listen(proxyPort, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${proxyPort}`;
  }

  /** The longest chain of requests in this period in which each began after the previous one ended. */
  roundTrips(from: number, to: number): number {
    const finished = this.#exchanges.flatMap(({ start, end }) => (end && end <= to ? [{ start, end }] : []));
    let count = 0;
    let chainEnd = from;
    for (const { start, end } of finished.sort((one, other) => one.end - other.end)) {
      if (start >= chainEnd) {
        [count, chainEnd] = [count + 1, end];
      }
    }
    return count;
  }

  #relay(browser: Socket, server: Socket): void {
    let exchange: Exchange | undefined;
    const onRequest = () => {
      if (exchange && !exchange.end) {
        return;
      }
      exchange = { start: now() };
      this.#exchanges.push(exchange);
    };
    const onResponse = (at: number) => {
      if (exchange) {
        exchange.end = at;
      }
    };
    const close = () => {
      browser.destroy();
      server.destroy();
    };
    browser.on("error", close);
    server.on("error", close);
    this.#up.forward(browser, server, onRequest).catch(close);
    this.#down.forward(server, browser, onResponse).catch(close);
  }
}

const now = () => performance.timeOrigin + performance.now();

async function until(time: number): Promise<void> {
  const delay = time - now();
  if (delay >= 1) {
    await new Promise((resolve) => setTimeout(resolve, delay));
  }
}
