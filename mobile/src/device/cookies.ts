/** Keeps the login cookies in the keychain or keystore, instead of the system's cookie jar. */
import * as SecureStore from "expo-secure-store";

const KEY = "cookies";
const OPTIONS = { keychainAccessible: SecureStore.AFTER_FIRST_UNLOCK_THIS_DEVICE_ONLY };

/** Returns a `Cookie` header, which is empty unless the cookies came from `origin`. */
export function loadCookies(origin: string): string {
  try {
    const saved = JSON.parse(SecureStore.getItem(KEY, OPTIONS) ?? "{}");
    return saved.origin === origin ? saved.cookies : "";
  } catch {
    // Android can invalidate the key. Logging in again replaces it.
    return "";
  }
}

export function saveCookies(origin: string, cookies: string): void {
  SecureStore.setItem(KEY, JSON.stringify({ origin, cookies }), OPTIONS);
}
