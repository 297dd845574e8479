import type { ChatState } from "../chat/state.ts";
import type { BrowserStorage } from "../ports/storage.ts";

const THROTTLE_MS = 1_000;

let lastPlayedAt = 0;

/** Plays the opt-in tone for new replies, once per burst. */
function chime(): void {
  if (Date.now() - lastPlayedAt < THROTTLE_MS) {
    return;
  }
  lastPlayedAt = Date.now();

  try {
    const context = new AudioContext();
    const tone = context.createOscillator();
    const volume = context.createGain();

    tone.frequency.value = 660;
    volume.gain.setValueAtTime(0.08, context.currentTime);
    volume.gain.exponentialRampToValueAtTime(0.001, context.currentTime + 0.35);
    tone.connect(volume).connect(context.destination);

    tone.start();
    tone.stop(context.currentTime + 0.35);
    tone.onended = () => void context.close();
  } catch {}
}

/** Chimes for new replies, if the visitor has turned sound on. */
export class ReplySound {
  isOn: boolean;
  #lastUnread = 0;
  #storage: BrowserStorage;

  constructor(storage: BrowserStorage) {
    this.#storage = storage;
    this.isOn = storage.sound();
  }

  toggle(): void {
    this.isOn = !this.isOn;
    this.#storage.saveSound(this.isOn);
    if (this.isOn) {
      chime();
    }
  }

  /** Call before each render. */
  sync({ timeline, historyUpTo }: ChatState, unread: number): void {
    const isPastHistory = historyUpTo !== null && timeline.upTo > historyUpTo;
    if (this.isOn && isPastHistory && unread > this.#lastUnread) {
      chime();
    }
    this.#lastUnread = unread;
  }
}
