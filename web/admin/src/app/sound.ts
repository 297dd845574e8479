/** Whether the open panel makes a sound when a chat needs an answer. */
const SOUND = "deskbell:sound";

export function hasSound(): boolean {
  return localStorage.getItem(SOUND) !== "off";
}

export function switchSound(on: boolean): void {
  if (on) localStorage.removeItem(SOUND);
  else localStorage.setItem(SOUND, "off");
}
