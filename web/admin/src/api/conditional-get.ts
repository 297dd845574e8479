/**
 * Lets the server answer 304 when a response hasn't changed. The browser's cache can't, because responses are
 * `no-store`, which keeps customers' messages off the disk.
 */

type Fetch = (request: Request) => Promise<Response>;

/** More URLs than any one screen polls. */
const REMEMBERED_MAX = 50;

export function withConditionalGet(send: Fetch): Fetch {
  /** By URL, least recently used first. */
  const remembered = new Map<string, { etag: string; body: string }>();

  return async (request) => {
    // Logging out and deleting a chat must leave nothing behind.
    if (request.method === "DELETE") {
      remembered.clear();
    }
    if (request.method !== "GET") {
      return send(request);
    }

    const known = remembered.get(request.url);
    if (known) {
      request.headers.set("If-None-Match", known.etag);
    }
    const response = await send(request);

    const etag = response.headers.get("ETag");
    const isUnchanged = known && response.status === 304;
    const latest = isUnchanged ? known : response.ok && etag && { etag, body: await response.text() };
    remembered.delete(request.url);
    if (!latest) {
      return response;
    }

    remembered.set(request.url, latest);
    const [oldest] = remembered.keys();
    if (oldest && remembered.size > REMEMBERED_MAX) {
      remembered.delete(oldest);
    }
    return new Response(latest.body);
  };
}
