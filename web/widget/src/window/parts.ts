/** Fetches a part of the window when it is first wanted, and again while that fails. */
import type { Host } from "../part.ts";

const RETRY_MS = 3_000;

export interface Lazy<Part> {
  part?: Part;
  /** It could not be fetched. Soon the window is drawn again, and asks again if it still wants it. */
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
    // A module that failed to load stays failed under its address.
    load: () =>
      (loading ??= import(tries ? `${file}?${tries}` : file).then(loaded, failed).then(host.redraw)),
  };
  return it;
}
