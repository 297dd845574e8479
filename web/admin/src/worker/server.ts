/** How the worker asks admin-api. Nothing is tried again or kept. */

const PATIENCE_MS = 10_000;

export function ask(method: string, path: string, body?: unknown): Promise<Response> {
  return fetch(`/api/v1${path}`, {
    method,
    // The server wants to see where a change comes from.
    referrerPolicy: "same-origin",
    signal: AbortSignal.timeout(PATIENCE_MS),
    ...(body !== undefined && {
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
    }),
  });
}
