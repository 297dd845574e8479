/** A short two-tone chime. */
const TONES = [
  { hz: 660, atS: 0 },
  { hz: 880, atS: 0.14 },
];
const TONE_S = 0.5;
const VOLUME = 0.12;
const CLOSE_AFTER_MS = 1_000;

export function playChime(): void {
  const context = new AudioContext();
  for (const { hz, atS } of TONES) {
    const tone = new OscillatorNode(context, { frequency: hz });
    const volume = new GainNode(context, { gain: 0 });
    volume.gain.setValueAtTime(0, atS);
    volume.gain.linearRampToValueAtTime(VOLUME, atS + 0.02);
    volume.gain.exponentialRampToValueAtTime(0.001, atS + TONE_S);
    tone.connect(volume).connect(context.destination);
    tone.start(atS);
    tone.stop(atS + TONE_S);
  }
  // Otherwise, a sound blocked by the autoplay policy would play on the first click.
  setTimeout(() => void context.close(), CLOSE_AFTER_MS);
}
