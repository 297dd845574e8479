/** Offline support is one chunk. It loads after first paint, or before it in the installed app. */
import { part } from "../ui/part.tsx";

export const offline = part(() => import("./index.ts"));

/** Only the installed app caches chats. A regular tab may be on someone else's computer. */
export const isInstalled = () => matchMedia("(display-mode: standalone)").matches;
