/** Per-browser setting for single-key shortcuts, which speech input or hand tremors can trigger by accident. */
const KEY = "deskbell:single-keys";

export function singleKeys(): boolean {
  return localStorage.getItem(KEY) !== "off";
}

export function switchSingleKeys(on: boolean): void {
  if (on) localStorage.removeItem(KEY);
  else localStorage.setItem(KEY, "off");
}
