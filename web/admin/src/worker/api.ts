/** The service worker's admin-api client. No retries or caching. */

const TIMEOUT_MS = 10_000;

export function apiFetch(method: string, path: string, body?: unknown): Promise<Response> {
  return fetch(`/api/v1${path}`, {
    method,
    // The server checks the origin of mutating requests.
    referrerPolicy: "same-origin",
    signal: AbortSignal.timeout(TIMEOUT_MS),
    ...(body !== undefined && {
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
    }),
  });
}
