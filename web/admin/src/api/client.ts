/** Typed admin-api client. Error responses are thrown as a `Problem`. */
import type { paths } from "@deskbell/api-client/admin";
import createClient, { type Middleware } from "openapi-fetch";
import { Problem } from "./problem.ts";
import { requestReauth } from "./reauth.ts";

const errorMiddleware: Middleware = {
  async onResponse({ response }) {
    if (!response.ok) throw await parseProblem(response);
  },
  onError({ error }) {
    if (error instanceof DOMException && error.name === "AbortError") return error;
    return Problem.unreachable();
  },
};

/** Copies of write requests for retrying, because a request body can be read only once. */
const requestClones = new WeakMap<Request, Request>();

const reauthMiddleware: Middleware = {
  onRequest({ request }) {
    if (request.method !== "GET") requestClones.set(request, request.clone());
  },
  async onResponse({ request, response }) {
    const retry = response.status === 403 ? requestClones.get(request) : undefined;
    if (!retry) return;
    const { code } = await parseProblem(response.clone());
    if (code !== "confirm_first" || !(await requestReauth())) return;
    return fetch(retry).catch(() => {
      throw Problem.unreachable();
    });
  },
};

export const api = createClient<paths>({
  baseUrl: location.origin,
  credentials: "same-origin",
});
// Response middleware runs in reverse order.
api.use(errorMiddleware, reauthMiddleware);

/** Returns the response data, or throws a `Problem` if the request failed. */
export async function unwrap<T>(response: Promise<{ data?: T }>): Promise<T> {
  const { data } = await response;
  return data as T;
}

async function parseProblem(response: Response): Promise<Problem> {
  const retryAfter = Number(response.headers.get("Retry-After"));
  const seconds = Number.isFinite(retryAfter) && retryAfter > 0 ? retryAfter : null;
  const body: unknown = await response.json().catch(() => null);
  return new Problem(response.status, typeof body === "object" && body !== null ? body : {}, seconds);
}
