/** Offline support is one chunk. It loads after first paint, or before it in the installed app. */
import { lazyImport } from "../ui/lazy-import.tsx";

export const loadOffline = lazyImport(() => import("./index.ts"));

/** Only the installed app caches chats. A regular tab may be on someone else's computer. */
export const isInstalled = () => matchMedia("(display-mode: standalone)").matches;
