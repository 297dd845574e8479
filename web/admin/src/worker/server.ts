/** The service worker's admin-api client. No retries or caching. */

const PATIENCE_MS = 10_000;

export function ask(method: string, path: string, body?: unknown): Promise<Response> {
  return fetch(`/api/v1${path}`, {
    method,
    // The server checks the origin of mutating requests.
    referrerPolicy: "same-origin",
    signal: AbortSignal.timeout(PATIENCE_MS),
    ...(body !== undefined && {
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
    }),
  });
}
