/** Typed admin-api client. Error responses are thrown as a `Problem`. */
import type { paths } from "@deskbell/api-client/admin";
import createClient, { type Middleware } from "openapi-fetch";
import { askWhoIsThere } from "./presence.ts";
import { Problem } from "./problem.ts";

const problems: Middleware = {
  async onResponse({ response }) {
    if (!response.ok) throw await read(response);
  },
  onError({ error }) {
    if (error instanceof DOMException && error.name === "AbortError") return error;
    return Problem.unreachable();
  },
};

/** Copies of write requests for retrying, because a request body can be read only once. */
const sent = new WeakMap<Request, Request>();

const presence: Middleware = {
  onRequest({ request }) {
    if (request.method !== "GET") sent.set(request, request.clone());
  },
  async onResponse({ request, response }) {
    const again = response.status === 403 ? sent.get(request) : undefined;
    if (!again) return;
    const { code } = await read(response.clone());
    if (code !== "confirm_first" || !(await askWhoIsThere())) return;
    return fetch(again).catch(() => {
      throw Problem.unreachable();
    });
  },
};

export const api = createClient<paths>({
  baseUrl: location.origin,
  credentials: "same-origin",
});
// Response middleware runs in reverse order.
api.use(problems, presence);

/** Returns the response data, or throws a `Problem` if the request failed. */
export async function the<T>(answer: Promise<{ data?: T }>): Promise<T> {
  const { data } = await answer;
  return data as T;
}

async function read(response: Response): Promise<Problem> {
  const retryAfter = Number(response.headers.get("Retry-After"));
  const seconds = Number.isFinite(retryAfter) && retryAfter > 0 ? retryAfter : null;
  const body: unknown = await response.json().catch(() => null);
  return new Problem(response.status, typeof body === "object" && body !== null ? body : {}, seconds);
}
