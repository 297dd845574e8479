/** Entry point for attachments (photos, PDFs, voice messages), loaded on first use. */

import { drawWith } from "../part.ts";
import { Context } from "./context.ts";
import type { FilesModule } from "./contract.ts";
import css from "./files.css?inline";
import { Outgoing } from "./outgoing.ts";
import { Pictures } from "./pictures.tsx";
import { Player } from "./player.tsx";
import { Recorder } from "./recorder.ts";
import { shown } from "./shown.tsx";
import { LOOK_EVERY_MS, Stored } from "./stored.ts";
import { tray } from "./tray.tsx";

export const start: FilesModule["start"] = (host) => {
  drawWith(host);
  host.style(css);
  let next: (() => void) | undefined;
  let deferred = false;
  const focus = (selector: string) => {
    next = () => context.element(selector)?.focus({ preventScroll: true });
    host.redraw();
  };
  const context = new Context(host);
  const outgoing = new Outgoing(context);
  const stored = new Stored(context);
  const pictures = new Pictures(context, stored);
  const player = new Player(context, stored);
  const recorder = new Recorder(context, outgoing, focus);
  const kit = { context, outgoing, stored, pictures, player, recorder, focus };
  setInterval(host.redraw, LOOK_EVERY_MS / 3);
  for (const type of ["online", "offline"]) window.addEventListener(type, host.redraw);

  return {
    see(state, more) {
      const scene = { ...state, ...more };
      const atFault = (scene.rejected !== context.scene.rejected && scene.rejected?.fields) || [];
      if (atFault.some((field) => field.startsWith("files"))) outgoing.note = "off";
      context.scene = scene;
      outgoing.follow();
      stored.follow();
      if (!scene.open || scene.paused) {
        recorder.stop();
        player.stop();
      }
      if (deferred && !outgoing.preparing) {
        deferred = false;
        // Don't auto-send if a file was rejected, since the visitor may want to pick another.
        if (!outgoing.note) next = () => context.element(".box > .primary")?.click();
      }
      if (next) queueMicrotask(next);
      next = undefined;
    },
    take: (chosen) => outgoing.take(chosen),
    record() {
      player.stop();
      void recorder.start();
    },
    tray: () => tray(kit),
    hint: () => (outgoing.preparing || outgoing.drafts.length ? context.words.addWords : undefined),
    defer() {
      deferred = outgoing.preparing > 0;
      return deferred;
    },
    hand: () => outgoing.hand(),
    show: (...message) => shown(kit, ...message),
    clear() {
      deferred = false;
      recorder.cancel();
      player.stop();
      outgoing.clear();
      pictures.clear();
    },
  };
};
