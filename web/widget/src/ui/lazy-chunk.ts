/** Loads a widget chunk on first use, retrying on failure. */
import type { ChunkHost } from "../chunk-host.ts";

const RETRY_MS = 3_000;

export interface LazyChunk<Part> {
  part?: Part;
  /** A rerender follows shortly, which retries if the chunk is still needed. */
  loadFailed?: boolean;
  load(): Promise<void>;
}

export function lazyChunk<Part>(file: string, host: ChunkHost): LazyChunk<Part> {
  let loading: Promise<void> | undefined;
  let failures = 0;

  const onLoad = ({ start }: { start(host: ChunkHost): Part }) => {
    chunk.part = start(host);
    chunk.loadFailed = false;
  };
  const onError = () => {
    failures += 1;
    chunk.loadFailed = true;
    setTimeout(() => {
      loading = undefined;
      host.redraw();
    }, RETRY_MS);
  };

  const chunk: LazyChunk<Part> = {
    // Browsers cache failed imports, so a retry needs a new URL.
    load: () =>
      (loading ??= import(failures ? `${file}?${failures}` : file).then(onLoad, onError).then(host.redraw)),
  };
  return chunk;
}
