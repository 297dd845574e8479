/** Opens and closes the widget, and moves focus in and out of it. */
import type { Launcher } from "../contract.ts";
import { type OpenState, trackOpenState, wasOpen } from "./open-state.ts";
import { emit } from "./public-events.ts";

export class Panel {
  isOpen = false;
  /** False when the widget reopened automatically after navigation. */
  takesFocus = true;
  /** The element that had focus when the widget opened. */
  #opener: HTMLElement | null = null;
  /** Unset on the standalone page, which is always open. */
  #openState: OpenState | undefined;
  #launcher: Launcher;
  #render: () => void;

  constructor(launcher: Launcher, render: () => void) {
    this.#launcher = launcher;
    this.#render = render;
    if (!launcher.options.page) {
      this.#openState = trackOpenState(() => this.isOpen && this.minimize());
    }
  }

  open(): void {
    if (!this.isOpen) {
      this.#opener = document.activeElement as HTMLElement | null;
      if (this.takesFocus) {
        emit(this.#launcher, "opened");
      }
    }
    this.isOpen = true;
    if (!this.#launcher.host.hidden) {
      this.#openState?.opened();
    }
    this.#render();
  }

  close(byVisitor = false): void {
    if (this.isOpen) {
      emit(this.#launcher, "closed");
    }
    this.isOpen = false;
    this.takesFocus = true;
    this.#openState?.closed(byVisitor);
    this.#render();
  }

  /** Closes the widget at the visitor's request. */
  minimize(): void {
    this.close(true);
    this.#launcher.closed();
    this.#opener?.focus({ preventScroll: true });
  }

  /** Opens or closes the widget to match the previous page. */
  restore(): void {
    if (!this.#openState) {
      return;
    }
    if (wasOpen()) {
      this.takesFocus = false;
      this.#launcher.open?.();
    } else if (this.isOpen) {
      this.minimize();
    }
  }
}
