/** Draws thumbnails on a canvas, so the host page's CSP only needs to allow `connect-src`. */
import type { Context } from "./context.ts";
import type { Stored } from "./stored.ts";

const WIDTH_PX = 400;

interface Picture {
  bitmap?: ImageBitmap;
  /** The refresh count at failure. The next refresh provides a new URL to retry with. */
  failedAt?: number;
}

export class Pictures {
  #all = new Map<string, Picture>();
  #painted = new WeakSet<HTMLCanvasElement>();

  constructor(
    readonly context: Context,
    readonly stored: Stored,
  ) {}

  /** Shows "Photo" as a placeholder until the image loads. */
  draw(id: string, source: Blob | string | undefined, label: string) {
    const { bitmap, failedAt } = this.#all.get(id) ?? {};
    const isDue = !this.#all.has(id) || (failedAt !== undefined && failedAt < this.stored.readings);
    if (isDue && source) void this.#load(id, source);
    const paint = (canvas: HTMLCanvasElement | null) => {
      if (!canvas || !bitmap || this.#painted.has(canvas)) return;
      this.#painted.add(canvas);
      canvas.getContext("2d")?.drawImage(bitmap, 0, 0);
    };
    return (
      <span class="picture" role="img" aria-label={label}>
        {bitmap ? (
          <canvas ref={paint} width={bitmap.width} height={bitmap.height} />
        ) : (
          this.context.words.photo
        )}
      </span>
    );
  }

  clear(): void {
    this.#all.clear();
  }

  async #load(id: string, source: Blob | string): Promise<void> {
    const picture: Picture = {};
    const { readings } = this.stored;
    this.#all.set(id, picture);
    try {
      const blob =
        typeof source === "string" ? await (await fetch(source, { credentials: "omit" })).blob() : source;
      picture.bitmap = await createImageBitmap(blob, { resizeWidth: WIDTH_PX, resizeQuality: "high" });
    } catch {
      picture.failedAt = readings;
      this.stored.expect();
    }
    this.context.host.redraw();
  }
}
