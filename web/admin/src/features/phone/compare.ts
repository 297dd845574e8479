/** What to do when the browser and the server are compared, for somebody who has switched alerts on here. Pure. */
import type { Wish } from "./here.ts";

export interface Found {
  told: Wish["told"];
  /** Of the browser's subscription, if it has one for the server's key. */
  endpoint: string | null;
  hasDevice: boolean;
  login: string;
}

/**
 * The server does not say why a device is gone. A new login or a lost subscription explains it; where nothing does,
 * its person has removed it, or the server has given it up, and it stays gone.
 */
export function compare({ told, endpoint, hasDevice, login }: Found): "nothing" | "subscribe" | "removed" {
  if (!told || told.endpoint !== endpoint) return "subscribe";
  if (hasDevice) return "nothing";
  return told.login === login ? "removed" : "subscribe";
}
