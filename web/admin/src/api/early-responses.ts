/** Hands the requests that `early.ts` started to the app. The two are separate bundles, so they share a global. */

declare global {
  var earlyResponses: Map<string, Promise<Response | undefined>> | undefined;
}

export function requestEarly(path: string): void {
  globalThis.earlyResponses ??= new Map();
  globalThis.earlyResponses.set(
    location.origin + path,
    fetch(path).catch(() => undefined),
  );
}

/** Uses each early response at most once. */
export function fetchOrReuse(request: Request): Promise<Response> {
  const early = request.method === "GET" && globalThis.earlyResponses?.get(request.url);
  if (!early) {
    return fetch(request);
  }
  globalThis.earlyResponses?.delete(request.url);
  return early.then((response) => response ?? fetch(request));
}

/** After startup, they'd be out of date. */
export function discardEarlyResponses(): void {
  globalThis.earlyResponses?.clear();
}
