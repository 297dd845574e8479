/** Typed admin-api client. Error responses are thrown as a `Problem`. */

import type { paths } from "@deskbell/api-client/admin";
import { Problem, parseProblem } from "@deskbell/core/api/problem.ts";
import createClient, { type Middleware } from "openapi-fetch";
import { withConditionalGet } from "./conditional-get.ts";
import { fetchOrReuse } from "./early-responses.ts";
import { requestReauth } from "./reauth.ts";

const errorMiddleware: Middleware = {
  async onResponse({ response }) {
    if (!response.ok) {
      throw await parseProblem(response);
    }
  },
  onError({ error }) {
    if (error instanceof DOMException && error.name === "AbortError") {
      return error;
    }
    return Problem.unreachable();
  },
};

/** Copies of write requests for retrying, because a request body can be read only once. */
const requestClones = new WeakMap<Request, Request>();

const reauthMiddleware: Middleware = {
  onRequest({ request }) {
    if (request.method !== "GET") {
      requestClones.set(request, request.clone());
    }
  },
  async onResponse({ request, response }) {
    const retry = response.status === 403 ? requestClones.get(request) : undefined;
    if (!retry) {
      return;
    }
    const { code } = await parseProblem(response.clone());
    if (code !== "confirm_first" || !(await requestReauth())) {
      return;
    }
    return fetch(retry).catch(() => {
      throw Problem.unreachable();
    });
  },
};

export const api = createClient<paths>({
  baseUrl: location.origin,
  fetch: withConditionalGet(fetchOrReuse),
  credentials: "same-origin",
});
// Response middleware runs in reverse order.
api.use(errorMiddleware, reauthMiddleware);

export { unwrap } from "@deskbell/core/api/client.ts";
