/** Draws thumbnails on a canvas, so the host page's CSP only needs to allow `connect-src`. */
import type { Context } from "./context.ts";
import type { MetadataCache } from "./metadata-cache.ts";

const WIDTH_PX = 400;

interface Thumbnail {
  bitmap?: ImageBitmap;
  /** The refresh count at failure. The next refresh provides a new URL to retry with. */
  failedAt?: number;
}

export class Thumbnails {
  #cache = new Map<string, Thumbnail>();
  #painted = new WeakSet<HTMLCanvasElement>();

  constructor(
    readonly context: Context,
    readonly stored: MetadataCache,
  ) {}

  /** Shows "Photo" as a placeholder until the image loads. */
  render(id: string, source: Blob | string | undefined, label: string) {
    const { bitmap, failedAt } = this.#cache.get(id) ?? {};
    const shouldLoad =
      !this.#cache.has(id) || (failedAt !== undefined && failedAt < this.stored.refreshCount);
    if (shouldLoad && source) {
      void this.#load(id, source);
    }

    const paint = (canvas: HTMLCanvasElement | null) => {
      if (!canvas || !bitmap || this.#painted.has(canvas)) {
        return;
      }
      this.#painted.add(canvas);
      canvas.getContext("2d")?.drawImage(bitmap, 0, 0);
    };

    return (
      <span class="picture" role="img" aria-label={label}>
        {bitmap ? (
          <canvas ref={paint} width={bitmap.width} height={bitmap.height} />
        ) : (
          this.context.strings.photo
        )}
      </span>
    );
  }

  clear(): void {
    this.#cache.clear();
  }

  async #load(id: string, source: Blob | string): Promise<void> {
    const thumbnail: Thumbnail = {};
    const { refreshCount } = this.stored;
    this.#cache.set(id, thumbnail);
    try {
      const blob =
        typeof source === "string" ? await (await fetch(source, { credentials: "omit" })).blob() : source;
      thumbnail.bitmap = await createImageBitmap(blob, { resizeWidth: WIDTH_PX, resizeQuality: "high" });
    } catch {
      thumbnail.failedAt = refreshCount;
      this.stored.requestRefresh();
    }
    this.context.host.redraw();
  }
}
