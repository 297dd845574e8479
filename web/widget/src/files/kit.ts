import type { Context } from "./context.ts";
import type { Outgoing } from "./outgoing.ts";
import type { Pictures } from "./pictures.tsx";
import type { Player } from "./player.tsx";
import type { Recorder } from "./recorder.ts";
import type { Stored } from "./stored.ts";

/** Dependencies for rendering the tray and message attachments. */
export interface Kit {
  context: Context;
  outgoing: Outgoing;
  stored: Stored;
  pictures: Pictures;
  player: Player;
  recorder: Recorder;
  /** Moves focus after the next render. */
  focus(selector: string): void;
}
