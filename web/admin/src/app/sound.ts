/** Per-browser setting for playing a sound when a chat needs a reply. */
const SOUND = "deskbell:sound";

export function hasSound(): boolean {
  return localStorage.getItem(SOUND) !== "off";
}

export function switchSound(on: boolean): void {
  if (on) localStorage.removeItem(SOUND);
  else localStorage.setItem(SOUND, "off");
}
