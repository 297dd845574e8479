/** All that serves times without a network is one part, loaded after the first paint; in the installed app before it. */
import { part } from "../ui/part.tsx";

export const offline = part(() => import("./index.ts"));

/** An ordinary tab may be on somebody else's computer. */
export const isInstalled = () => matchMedia("(display-mode: standalone)").matches;
