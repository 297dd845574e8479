/** Shared state for the attachments chunk. */
import type { ChunkHost } from "../chunk-host.ts";
import type { FilesSnapshot } from "./contract.ts";
import { strings as ar } from "./strings/ar.ts";
import { strings as de } from "./strings/de.ts";
import { strings as en } from "./strings/en.ts";
import { strings as es } from "./strings/es.ts";
import { strings as fr } from "./strings/fr.ts";
import { strings as pt } from "./strings/pt.ts";

export type Strings = Record<keyof typeof en, string>;

/** All locales are bundled, since a second request could fail if the network drops. */
export const STRINGS: Record<FilesSnapshot["locale"], Strings> = { en, es, fr, de, pt, ar };

export class Context {
  snapshot: FilesSnapshot = {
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

  constructor(readonly host: ChunkHost) {}

  get strings(): Strings {
    return STRINGS[this.snapshot.locale];
  }

  /** Makes an authenticated request under the conversation's URL. */
  async fetch(path: string, init: RequestInit & { headers?: Record<string, string> }): Promise<Response> {
    const { identity, paused } = this.snapshot;
    if (paused || !identity?.conversationId) {
      throw new Error("no active chat");
    }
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
