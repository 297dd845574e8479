/** Gives the app Node's real network, with faults that tests can turn on. */
import type Ws from "ws";

type NodeNetwork = { fetch: typeof fetch; Request: typeof Request; WebSocket: typeof Ws };
const node = (globalThis as unknown as { nodeNetwork: NodeNetwork }).nodeNetwork;

/** Unaffected by faults, for playing everyone but the app. */
export const directFetch = node.fetch;

export const network = {
  isUp: true,
  sockets: new Set<Ws>(),
  /** Can replace the server's response, or throw to lose it. */
  intercept: null as ((request: Request, response: Response) => Response | Promise<Response>) | null,
};

const pendingRequests = new Set<Promise<Response>>();

/** A killed app gets no more responses. Otherwise, it would save them to the disk that the next launch uses. */
export const abandonRequests = () => pendingRequests.clear();

async function appFetch(input: Request | string, init?: RequestInit): Promise<Response> {
  const pending = fetchWithFaults(new node.Request(input, init));
  pendingRequests.add(pending);
  await Promise.allSettled([pending]);

  const isAbandoned = !pendingRequests.delete(pending);
  return isAbandoned ? new Promise(() => {}) : pending;
}

async function fetchWithFaults(request: Request): Promise<Response> {
  if (request.url.startsWith("data:")) {
    return node.fetch(request);
  }
  if (!network.isUp || new URL(request.url).hostname !== "127.0.0.1") {
    throw new TypeError("Network request failed");
  }
  const response = await node.fetch(request);
  // The request is pending until its body has arrived too.
  await response.clone().arrayBuffer();
  return network.intercept?.(request, response) ?? response;
}

class AppWebSocket extends node.WebSocket {
  constructor(url: string, protocols: string[], options: object) {
    super(url, protocols, options);
    network.sockets.add(this);
    this.on("close", () => network.sockets.delete(this));
    this.on("error", () => {});
    if (!network.isUp) {
      this.terminate();
    }
  }
}

Object.assign(globalThis, node, { fetch: appFetch, WebSocket: AppWebSocket });
