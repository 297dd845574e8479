/** Shared state for the attachments chunk. */
import type { Host } from "../part.ts";
import type { Scene } from "./contract.ts";
import { words as ar } from "./words/ar.ts";
import { words as de } from "./words/de.ts";
import { words as en } from "./words/en.ts";
import { words as es } from "./words/es.ts";
import { words as fr } from "./words/fr.ts";
import { words as pt } from "./words/pt.ts";

export type Words = Record<keyof typeof en, string>;

/** All locales are bundled, since a second request could fail if the network drops. */
export const WORDS: Record<Scene["locale"], Words> = { en, es, fr, de, pt, ar };

export class Context {
  scene: Scene = {
    identity: null,
    info: null,
    messages: [],
    open: false,
    paused: true,
    locale: "en",
    fileNews: 0,
    historyUpTo: null,
    timeline: { upTo: 0 },
    rejected: null,
    offline: false,
  };

  constructor(readonly host: Host) {}

  get words(): Words {
    return WORDS[this.scene.locale];
  }

  /** Makes an authenticated request under the conversation's URL. */
  async fetch(path: string, init: RequestInit & { headers?: Record<string, string> }): Promise<Response> {
    const { identity, paused } = this.scene;
    if (paused || !identity?.conversationId) throw new Error("no active chat");
    return fetch(new URL(`conversations/${identity.conversationId}/${path}`, this.host.api), {
      ...init,
      headers: { ...init.headers, Authorization: `Bearer ${identity.token}` },
      credentials: "omit",
    });
  }

  element(selector: string): HTMLElement | null {
    return this.host.root.querySelector(selector);
  }
}
