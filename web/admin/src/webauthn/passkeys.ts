/**
 * Browser-side passkey calls. A library converts between JSON and bytes, which Safari before 18.4 can't do natively.
 */
import {
  type PublicKeyCredentialCreationOptionsJSON,
  type PublicKeyCredentialRequestOptionsJSON,
  startAuthentication,
  startRegistration,
} from "@simplewebauthn/browser";

/** The user dismissed the passkey prompt. Not shown as an error. */
export class PasskeyCanceled extends Error {}

export function supportsPasskeys(): boolean {
  return typeof PublicKeyCredential === "function" && "credentials" in navigator;
}

/** `options` comes from the server, whose OpenAPI schema leaves it untyped. */
export async function createPasskey(options: object): Promise<object> {
  return startRegistration({ optionsJSON: options as PublicKeyCredentialCreationOptionsJSON }).catch(
    throwPasskeyError,
  );
}

export async function authenticateWithPasskey(options: object): Promise<object> {
  return startAuthentication({ optionsJSON: options as PublicKeyCredentialRequestOptionsJSON }).catch(
    throwPasskeyError,
  );
}

/** The library preserves the browser's error names. */
function throwPasskeyError(error: unknown): never {
  const name = error instanceof Error ? error.name : "";
  if (name === "NotAllowedError" || name === "AbortError") {
    throw new PasskeyCanceled();
  }
  if (name === "InvalidStateError") {
    throw new Error("This device already has a passkey for this account.");
  }
  if (name === "SecurityError") {
    throw new Error(
      "Passkeys don't work at this URL. Open the admin panel over HTTPS at the domain it was set up with.",
    );
  }
  throw new Error("Couldn't use a passkey on this device. Use your password instead.");
}

/** A default passkey name, such as "Chrome on Android". */
export function deviceName(userAgent: string): string {
  const browser = BROWSERS.find(([, pattern]) => pattern.test(userAgent))?.[0] ?? "Browser";
  const system = SYSTEMS.find(([, pattern]) => pattern.test(userAgent))?.[0];
  return system ? `${browser} on ${system}` : browser;
}

/** Order matters, since user agents often name several browsers. */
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
