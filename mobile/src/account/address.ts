import { parseUrl } from "@deskbell/core/parse-url.ts";
import { UserError } from "../device/errors.ts";

/** For development. 10.0.2.2 is the Android emulator's host. */
const LOCAL_HOSTS = ["localhost", "127.0.0.1", "10.0.2.2"];

/** Returns the origin of a typed, pasted, or scanned address. */
export function parseAddress(text: string): string {
  const address = text.trim();
  const absolute = address.includes("://") ? address : `https://${address}`;
  const url = /\s/.test(address) ? null : parseUrl(absolute);
  if (!url || url.username || !/^https?:$/.test(url.protocol)) {
    throw new UserError("Enter your admin panel's address, such as desk.example.com.");
  }
  if (url.protocol === "http:" && !LOCAL_HOSTS.includes(url.hostname)) {
    throw new UserError("The address must start with https:// to keep your password private.");
  }
  return url.origin;
}
