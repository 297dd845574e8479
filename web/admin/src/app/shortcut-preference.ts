/** Per-browser setting for single-key shortcuts, which speech input or hand tremors can trigger by accident. */
const STORAGE_KEY = "deskbell:single-keys";

export function areShortcutsEnabled(): boolean {
  return localStorage.getItem(STORAGE_KEY) !== "off";
}

export function setShortcutsEnabled(on: boolean): void {
  if (on) {
    localStorage.removeItem(STORAGE_KEY);
  } else {
    localStorage.setItem(STORAGE_KEY, "off");
  }
}
