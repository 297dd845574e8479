/** Widget icons, drawn in the current text color. */

const PATHS = {
  camera: "M3 7h4l2-3h6l2 3h4v12H3ZM12 9a3.5 3.5 0 1 0 .01 0",
  microphone: "M9 6a3 3 0 0 1 6 0v6a3 3 0 0 1-6 0ZM6 12a6 6 0 0 0 12 0M12 18v3",
  down: "M6 9.5l6 6 6-6",
  sound: "M4 9.5v5h3.5L12 18.5v-13L7.5 9.5ZM16 9a4.2 4.2 0 0 1 0 6M18.5 6.5a8 8 0 0 1 0 11",
  mute: "M4 9.5v5h3.5L12 18.5v-13L7.5 9.5ZM16.5 9.5l5 5M21.5 9.5l-5 5",
};

export function Icon({ name }: { name: keyof typeof PATHS }) {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
