/** Plays one voice message at a time, falling back to a link if playback fails. */
import type { AnnouncedFile } from "@deskbell/api-client";
import type { TargetedEvent, VNode } from "preact";
import { minutes } from "../../../files/record.js";
import type { Context } from "./context.ts";
import { icon } from "./icon.tsx";
import type { Stored } from "./stored.ts";

export class Player {
  #audio = new Audio();
  /** The ID of the loaded file. */
  #id = "";
  /** Whether the URL was already refreshed after a failure. */
  #renewed = false;
  #file: AnnouncedFile | undefined;
  #failed = new Set<string>();
  #addresses = new WeakMap<Blob, string>();

  constructor(
    readonly context: Context,
    readonly stored: Stored,
  ) {
    const audio = this.#audio;
    audio.onplay = audio.onpause = audio.ontimeupdate = context.host.redraw;
    audio.onerror = () => void this.#mend();
  }

  /** Prefers the server's copy, since the host page's CSP may block blob URLs. */
  draw(file: AnnouncedFile, blob: Blob | undefined, label: string, link: (text: string) => VNode) {
    const { words } = this.context;
    const audio = this.#audio;
    const address = this.stored.of(file).url ?? (blob ? this.addressOf(blob) : "");
    if (this.#failed.has(address)) {
      const isOld = !audio.canPlayType("audio/webm;codecs=opus");
      return (
        <p class="card">
          <span>
            {isOld && `${words.cannotPlay} `}
            {link(words.playInTab)}
          </span>
        </p>
      );
    }
    const length = file.duration_ms ?? 0;
    const isOurs = this.#id === file.id;
    const plays = isOurs && !audio.paused;
    const at = isOurs && !audio.ended ? audio.currentTime * 1000 : 0;
    const toggle = () => {
      if (plays) return audio.pause();
      this.#choose(file, address);
      this.#play();
    };
    const seek = (event: TargetedEvent<HTMLInputElement>) => {
      // Keep the enclosing form from treating the slider as a field.
      event.stopPropagation();
      this.#choose(file, address);
      audio.currentTime = Number(event.currentTarget.value);
    };
    return (
      <div class="card voice" role="group" aria-label={label} aria-live="off">
        <button type="button" class="icon" aria-label={plays ? words.pause : words.play} onClick={toggle}>
          {icon(plays ? "pause" : "play")}
        </button>
        <input
          type="range"
          max={Math.round(length / 1000)}
          value={Math.round(at / 1000)}
          aria-label={words.position}
          aria-valuetext={minutes(at)}
          onInput={seek}
        />
        <span>{minutes(at || length)}</span>
      </div>
    );
  }

  addressOf(blob: Blob): string {
    const address = this.#addresses.get(blob) ?? URL.createObjectURL(blob);
    this.#addresses.set(blob, address);
    return address;
  }

  /** Pauses the given recording, or the current one by default. */
  stop(id = this.#id): void {
    if (id === this.#id) this.#audio.pause();
  }

  #choose(file: AnnouncedFile, address: string): void {
    if (this.#id === file.id && !this.#audio.error) return;
    this.#id = file.id;
    this.#file = file;
    this.#renewed = false;
    this.#audio.src = address;
  }

  #play(): void {
    // Failures are handled by the `error` event.
    this.#audio.play().catch(() => {});
  }

  /** Retries once with a fresh URL, in case the old one expired. */
  async #mend(): Promise<void> {
    const [audio, file, failed] = [this.#audio, this.#file, this.#audio.src];
    if (!this.#renewed && !failed.startsWith("blob:")) await this.stored.read();
    if (!file || file !== this.#file) return;
    const { url } = this.stored.of(file);
    if (url && url !== failed && !this.#renewed) {
      this.#renewed = true;
      audio.src = url;
      return this.#play();
    }
    audio.pause();
    this.#failed.add(failed);
    this.context.host.redraw();
  }
}
