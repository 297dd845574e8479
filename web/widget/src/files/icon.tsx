const PATHS = {
  remove: "M7 7l10 10M17 7 7 17",
  play: "M8.5 6v12l10-6Z",
  pause: "M9 6v12M15 6v12",
  document: "M6 3h8l4 4v14H6ZM14 3v4h4M9 13h6M9 17h6",
};

export const icon = (name: keyof typeof PATHS) => (
  <svg viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);
