/** Entry point for attachments, loaded once the widget opens. */

import { setJsxFactory } from "../chunk-host.ts";
import { Context } from "./context.ts";
import type { FilesModule } from "./contract.ts";
import css from "./files.css?inline";
import { MediaPlayers } from "./media-players.tsx";
import { renderAttachments } from "./message-attachments.tsx";
import { MetadataCache, POLL_INTERVAL_MS } from "./metadata-cache.ts";
import { OutgoingFiles } from "./outgoing-files.ts";
import { Thumbnails } from "./thumbnails.tsx";
import { renderTray } from "./tray.tsx";
import { VoicePlayer } from "./voice-player.tsx";
import { VoiceRecorder } from "./voice-recorder.ts";

export const start: FilesModule["start"] = (host) => {
  setJsxFactory(host);
  host.style(css);
  let afterRender: (() => void) | undefined;
  let deferred = false;
  const focus = (selector: string) => {
    afterRender = () => context.element(selector)?.focus({ preventScroll: true });
    host.redraw();
  };
  const context = new Context(host);
  const outgoing = new OutgoingFiles(context);
  const stored = new MetadataCache(context);
  const pictures = new Thumbnails(context, stored);
  const player = new VoicePlayer(context, stored);
  const media = new MediaPlayers(context, stored);
  const recorder = new VoiceRecorder(context, outgoing, focus);
  const services = { context, outgoing, stored, pictures, player, media, recorder, focus };
  setInterval(host.redraw, POLL_INTERVAL_MS / 3);
  for (const type of ["online", "offline"]) {
    window.addEventListener(type, host.redraw);
  }

  return {
    see(state, view) {
      const snapshot = { ...state, ...view };
      const invalidFields =
        (snapshot.rejected !== context.snapshot.rejected && snapshot.rejected?.fields) || [];
      if (invalidFields.some((field) => field.startsWith("files"))) {
        outgoing.error = "off";
      }
      context.snapshot = snapshot;
      outgoing.sync();
      stored.refreshIfNeeded();
      if (!snapshot.open || snapshot.paused) {
        recorder.stop();
        player.stop();
        media.pause();
      }
      if (deferred && !outgoing.preparing) {
        deferred = false;
        // Don't auto-send if a file was rejected, since the visitor may want to pick another.
        if (!outgoing.error) {
          afterRender = () => context.element(".box > .primary")?.click();
        }
      }
      if (afterRender) {
        queueMicrotask(afterRender);
      }
      afterRender = undefined;
    },
    take: (files) => outgoing.addFiles(files),
    record() {
      player.stop();
      media.pause();
      void recorder.start();
    },
    tray: () => renderTray(services),
    hint: () => (outgoing.preparing || outgoing.drafts.length ? context.strings.captionHint : undefined),
    defer() {
      deferred = outgoing.preparing > 0;
      return deferred;
    },
    hand: () => outgoing.takeDrafts(),
    show: (...message) => renderAttachments(services, ...message),
    isUploading: () => outgoing.isUploading,
    clear() {
      deferred = false;
      recorder.cancel();
      player.stop();
      outgoing.clear();
      pictures.clear();
    },
  };
};
