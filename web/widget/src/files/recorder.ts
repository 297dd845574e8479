/** Manages voice recording, from the permission prompt to the finished draft. */
import type { Draft } from "../../../files/prepare.js";
import { type Ending, type Recording, record } from "../../../files/record.js";
import type { Context } from "./context.ts";
import type { Outgoing } from "./outgoing.ts";

export class Recorder {
  /** Elapsed time, or undefined when not recording. */
  ms: number | undefined;
  /** Recordings the visitor stopped manually. All others get a "Recording ended" alert. */
  readonly stopped = new Set<string>();
  #recording: Recording | undefined;
  #asking = false;
  #cancelled = false;
  /** The ID of the partial draft. */
  #id = "";

  constructor(
    readonly context: Context,
    readonly outgoing: Outgoing,
    readonly focus: (selector: string) => void,
  ) {}

  async start(): Promise<void> {
    if (this.#asking || this.#recording) return;
    const { outgoing, context } = this;
    outgoing.note = outgoing.isFull ? "too_many" : undefined;
    if (outgoing.note) return context.host.redraw();
    this.#asking = true;
    this.#cancelled = false;
    this.#id = "";
    try {
      this.#recording = await record(this.#tick, this.#ended, this.#keep);
      this.ms = 0;
      // The widget may have closed while the permission prompt was open.
      if (this.#cancelled || !context.scene.open) this.cancel();
      else this.focus(".recording .primary");
    } catch (error) {
      outgoing.note = /NotAllowed|Security/.test((error as Error).name) ? "denied" : "noMicrophone";
      this.focus(".box textarea");
    }
    this.#asking = false;
  }

  stop(): void {
    this.#recording?.stop();
  }

  cancel(): void {
    this.#cancelled = true;
    this.#recording?.cancel();
    this.#recording = this.ms = undefined;
    this.outgoing.discard(this.#id);
  }

  #tick = (ms: number): void => {
    if (!this.#recording) return;
    this.ms = ms;
    this.context.host.redraw();
  };

  #keep = (draft: Draft): void => {
    this.#id = draft.id;
    this.outgoing.keep(draft);
  };

  #ended = (draft: Draft | undefined, why: Ending): void => {
    this.#recording = this.ms = undefined;
    this.#id = "";
    if (draft) this.outgoing.keep(draft);
    else this.outgoing.note = "tooShort";
    if (draft && why === "stopped" && this.context.scene.open) this.stopped.add(draft.id);
    this.focus(draft ? ".box > .primary" : ".box textarea");
  };
}
