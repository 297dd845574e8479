/** The chat engine's view of the browser. */
import type { ChatStorage, Ports } from "../chat/engine.ts";
import type { Launcher } from "../contract.ts";
import { createHttpClient, type Login } from "./http-client.ts";
import { openSocket } from "./socket.ts";
import { generateVisitorToken } from "./visitor-token.ts";

export function createBrowserPorts(launcher: Launcher, api: URL, login: Login, storage: ChatStorage): Ports {
  // A customer who followed our link is answering that chat, however old it is.
  const canRollOver = (conversationId: string) => conversationId !== launcher.key?.conversationId;

  return {
    now: Date.now,
    random: Math.random,
    token: generateVisitorToken,
    after(ms, callback) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    openSocket: (id, events) => openSocket(api, id, canRollOver(id), events),
    server: createHttpClient(api, () => launcher.options.locale, login, canRollOver),
    storage,
  };
}
