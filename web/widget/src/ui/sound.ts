const THROTTLE_MS = 1_000;

let lastPlayedAt = 0;

/** Plays the opt-in tone for new replies, once per burst. */
export function chime(): void {
  if (Date.now() - lastPlayedAt < THROTTLE_MS) {
    return;
  }
  lastPlayedAt = Date.now();

  try {
    const context = new AudioContext();
    const tone = context.createOscillator();
    const volume = context.createGain();

    tone.frequency.value = 660;
    volume.gain.setValueAtTime(0.08, context.currentTime);
    volume.gain.exponentialRampToValueAtTime(0.001, context.currentTime + 0.35);
    tone.connect(volume).connect(context.destination);

    tone.start();
    tone.stop(context.currentTime + 0.35);
    tone.onended = () => void context.close();
  } catch {}
}
