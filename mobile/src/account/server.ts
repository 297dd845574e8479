import type { paths } from "@deskbell/api-client/admin";
import type { Api } from "@deskbell/core/api/client.ts";
import { Problem, parseProblem } from "@deskbell/core/api/problem.ts";
import type { Socket, SocketEvents } from "@deskbell/core/live/engine.ts";
import { SEND_TIMEOUT_MS } from "@deskbell/core/live/state.ts";
import { adaptWebSocket } from "@deskbell/core/live/web-socket.ts";
import createClient from "openapi-fetch";
import { Platform } from "react-native";

/** React Native's constructor also takes headers. */
type NativeWebSocket = new (url: string, protocols: string[], options: { headers: object }) => WebSocket;

/** A connection to one Deskbell server. */
export class Server {
  /** Throws error responses as a `Problem`. */
  readonly api: Api;

  constructor(
    readonly origin: string,
    private readonly cookies: string,
    private readonly onUnauthorized = () => {},
  ) {
    this.api = createClient<paths>({
      baseUrl: origin,
      headers: { Cookie: cookies },
      fetch: async (request) => {
        const signal = AbortSignal.any([request.signal, AbortSignal.timeout(SEND_TIMEOUT_MS)]);
        const response = await this.#send(request, { signal });
        if (!response.ok) {
          throw await parseProblem(response);
        }
        return response;
      },
    });
  }

  /** Throws only if there's no response. */
  fetch = (path: string, init: RequestInit): Promise<Response> =>
    this.#send(this.origin + path, { ...init, headers: { ...init.headers, Cookie: this.cookies } });

  openSocket(events: SocketEvents): Socket {
    const url = `${this.origin.replace(/^http/, "ws")}/api/v1/live`;
    const headers = { Cookie: this.cookies, Origin: this.origin };
    return adaptWebSocket(new (WebSocket as NativeWebSocket)(url, [], { headers }), events);
  }

  async #send(target: Request | string, init: RequestInit): Promise<Response> {
    // Browsers don't let the preview set its own cookies.
    const credentials = Platform.OS === "web" ? "same-origin" : "omit";
    // Following a redirect could send the cookies to another host.
    const response = await fetch(target, { ...init, credentials, redirect: "manual" }).catch(() => {
      throw Problem.unreachable();
    });
    if (response.status === 401) {
      this.onUnauthorized();
    }
    return response;
  }
}
