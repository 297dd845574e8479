/** Loads a widget chunk on first use, retrying on failure. */
import type { Host } from "../part.ts";

const RETRY_MS = 3_000;

export interface Lazy<Part> {
  part?: Part;
  /** A rerender follows shortly, which retries if the chunk is still needed. */
  stuck?: boolean;
  load(): Promise<void>;
}

export function lazy<Part>(file: string, host: Host): Lazy<Part> {
  let loading: Promise<void> | undefined;
  let tries = 0;
  const loaded = ({ start }: { start(host: Host): Part }) => {
    it.part = start(host);
    it.stuck = false;
  };
  const failed = () => {
    tries += 1;
    it.stuck = true;
    setTimeout(() => {
      loading = undefined;
      host.redraw();
    }, RETRY_MS);
  };
  const it: Lazy<Part> = {
    // Browsers cache failed imports, so a retry needs a new URL.
    load: () =>
      (loading ??= import(tries ? `${file}?${tries}` : file).then(loaded, failed).then(host.redraw)),
  };
  return it;
}
