import type { Context } from "./context.ts";
import type { MediaPlayers } from "./media-players.tsx";
import type { MetadataCache } from "./metadata-cache.ts";
import type { OutgoingFiles } from "./outgoing-files.ts";
import type { Thumbnails } from "./thumbnails.tsx";
import type { VoicePlayer } from "./voice-player.tsx";
import type { VoiceRecorder } from "./voice-recorder.ts";

/** Dependencies for rendering the tray and message attachments. */
export interface FileServices {
  context: Context;
  outgoing: OutgoingFiles;
  stored: MetadataCache;
  pictures: Thumbnails;
  player: VoicePlayer;
  media: MediaPlayers;
  recorder: VoiceRecorder;
  /** Moves focus after the next render. */
  focus(selector: string): void;
}
