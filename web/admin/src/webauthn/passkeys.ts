/** The device's part of passkeys. A library turns JSON into bytes and back: Safari before 18.4 does not do it itself. */
import {
  type PublicKeyCredentialCreationOptionsJSON,
  type PublicKeyCredentialRequestOptionsJSON,
  startAuthentication,
  startRegistration,
} from "@simplewebauthn/browser";

/** The person closed the device's question; nothing to complain about. */
export class PasskeyCancelled extends Error {}

export function havePasskeys(): boolean {
  return typeof PublicKeyCredential === "function" && "credentials" in navigator;
}

/** Makes a passkey on this device. The options are the server's, of which its document only says that WebAuthn defines them. */
export async function createPasskey(options: object): Promise<object> {
  return startRegistration({ optionsJSON: options as PublicKeyCredentialCreationOptionsJSON }).catch(refused);
}

/** Proves with a passkey who this is; the options are the server's. */
export async function askPasskey(options: object): Promise<object> {
  return startAuthentication({ optionsJSON: options as PublicKeyCredentialRequestOptionsJSON }).catch(
    refused,
  );
}

/** The library's errors bear the names of the browser's. */
function refused(error: unknown): never {
  const name = error instanceof Error ? error.name : "";
  if (name === "NotAllowedError" || name === "AbortError") throw new PasskeyCancelled();
  if (name === "InvalidStateError") throw new Error("This device already has a passkey for this account.");
  if (name === "SecurityError")
    throw new Error(
      "Passkeys don't work at this URL. Open the admin panel over HTTPS at the domain it was set up with.",
    );
  throw new Error("Couldn't use a passkey on this device. Use your password instead.");
}

/** How the person may call a passkey made here: "Chrome on Android". */
export function deviceName(userAgent: string): string {
  const browser = BROWSERS.find(([, pattern]) => pattern.test(userAgent))?.[0] ?? "Browser";
  const system = SYSTEMS.find(([, pattern]) => pattern.test(userAgent))?.[0];
  return system ? `${browser} on ${system}` : browser;
}

/** The first that fits; many name others too. */
const BROWSERS: readonly (readonly [string, RegExp])[] = [
  ["Edge", /Edg/],
  ["Firefox", /Firefox|FxiOS/],
  ["Chrome", /Chrome|CriOS/],
  ["Safari", /Safari/],
];
const SYSTEMS: readonly (readonly [string, RegExp])[] = [
  ["Android", /Android/],
  ["iPhone", /iPhone/],
  ["iPad", /iPad/],
  ["Windows", /Windows/],
  ["Mac", /Mac OS X/],
  ["Linux", /Linux|CrOS/],
];
