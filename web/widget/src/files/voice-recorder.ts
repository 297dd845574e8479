/** Manages voice recording, from the permission prompt to the finished draft. */
import type { Draft } from "../../../files/prepare.js";
import { type Ending, type Recording, record } from "../../../files/record.js";
import type { Context } from "./context.ts";
import type { OutgoingFiles } from "./outgoing-files.ts";

export class VoiceRecorder {
  /** Elapsed time, or undefined when not recording. */
  ms: number | undefined;
  /** Recordings the visitor stopped manually. All others get a "Recording ended" alert. */
  readonly stopped = new Set<string>();
  #recording: Recording | undefined;
  #awaitingPermission = false;
  #canceled = false;
  /** The ID of the partial draft. */
  #id = "";

  constructor(
    readonly context: Context,
    readonly outgoing: OutgoingFiles,
    readonly focus: (selector: string) => void,
  ) {}

  async start(): Promise<void> {
    if (this.#awaitingPermission || this.#recording) {
      return;
    }

    const { outgoing, context } = this;
    outgoing.error = outgoing.isFull ? "too_many" : undefined;
    if (outgoing.error) {
      return context.host.redraw();
    }

    this.#awaitingPermission = true;
    this.#canceled = false;
    this.#id = "";

    try {
      this.#recording = await record(this.#onTick, this.#onEnd, this.#onProgress);
      this.ms = 0;
      // The widget may have closed while the permission prompt was open.
      if (this.#canceled || !context.snapshot.open) {
        this.cancel();
      } else {
        this.focus(".recording .primary");
      }
    } catch (error) {
      outgoing.error = /NotAllowed|Security/.test((error as Error).name) ? "denied" : "noMicrophone";
      this.focus(".box textarea");
    }
    this.#awaitingPermission = false;
  }

  stop(): void {
    this.#recording?.stop();
  }

  cancel(): void {
    this.#canceled = true;
    this.#recording?.cancel();
    this.#recording = this.ms = undefined;
    this.outgoing.discard(this.#id);
  }

  #onTick = (ms: number): void => {
    if (!this.#recording) {
      return;
    }
    this.ms = ms;
    this.context.host.redraw();
  };

  #onProgress = (draft: Draft): void => {
    this.#id = draft.id;
    this.outgoing.addDraft(draft);
  };

  #onEnd = (draft: Draft | undefined, reason: Ending): void => {
    this.#recording = this.ms = undefined;
    this.#id = "";
    if (draft) {
      this.outgoing.addDraft(draft);
    } else {
      this.outgoing.error = "tooShort";
    }
    if (draft && reason === "stopped" && this.context.snapshot.open) {
      this.stopped.add(draft.id);
    }
    this.focus(draft ? ".box > .primary" : ".box textarea");
  };
}
