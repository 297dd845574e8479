import type { Context } from "./context.ts";
import type { Outgoing } from "./outgoing.ts";
import type { Pictures } from "./pictures.tsx";
import type { Player } from "./player.tsx";
import type { Recorder } from "./recorder.ts";
import type { Stored } from "./stored.ts";

/** What the tray and the messages are drawn from. */
export interface Kit {
  context: Context;
  outgoing: Outgoing;
  stored: Stored;
  pictures: Pictures;
  player: Player;
  recorder: Recorder;
  /** Moves the focus after the next drawing. */
  focus(selector: string): void;
}
