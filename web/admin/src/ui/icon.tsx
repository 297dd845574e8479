/** Decorative 20x20 line icons. Pair each with visible text or an accessible name. */
const PATHS = {
  alert:
    "M10 6.5v4.2M10 13.6v.1M8.7 3.6 2.4 14.4a1.5 1.5 0 0 0 1.3 2.3h12.6a1.5 1.5 0 0 0 1.3-2.3L11.3 3.6a1.5 1.5 0 0 0-2.6 0Z",
  archive: "M3 5.5h14v3H3zM4.5 8.5v7h11v-7M8 11.5h4",
  back: "M12.5 4.5 7 10l5.5 5.5",
  bars: "M4.5 16v-5M10 16V4M15.5 16V8",
  bell: "M5.5 8.5a4.5 4.5 0 0 1 9 0c0 4 1.5 5 1.5 5H4s1.5-1 1.5-5ZM8.5 16.2a1.7 1.7 0 0 0 3 0",
  bolt: "M11 2.5 4.5 11.5h4.5l-.5 6 6.5-9H10.5z",
  chat: "M3.5 5.5a2 2 0 0 1 2-2h9a2 2 0 0 1 2 2v6a2 2 0 0 1-2 2H9l-3.5 3v-3a2 2 0 0 1-2-2z",
  calendar: "M4 5h12v11.5H4zM4 8.5h12M7.5 3v3M12.5 3v3",
  camera:
    "M3 7a1.5 1.5 0 0 1 1.5-1.5h2L7.7 4h4.6l1.2 1.5h2A1.5 1.5 0 0 1 17 7v7.5a1.5 1.5 0 0 1-1.5 1.5h-11A1.5 1.5 0 0 1 3 14.5ZM10 13.3a2.8 2.8 0 1 0 0-5.6 2.8 2.8 0 0 0 0 5.6Z",
  check: "m4.5 10.5 3.5 3.5 7.5-8",
  clock: "M10 17a7 7 0 1 0 0-14 7 7 0 0 0 0 14ZM10 6.2V10l2.6 1.6",
  close: "m5 5 10 10M15 5 5 15",
  copy: "M7.5 7.5h8v8h-8zM12.5 7.5v-3h-8v8h3",
  down: "m5.5 8 4.5 4.5L14.5 8",
  logo: "M3.5 14.5h13M5 12.5a5 5 0 0 1 10 0ZM10 7.5V5.5M8.5 5.5h3",
  edit: "M4 16l.7-3.2 8.2-8.2a1.4 1.4 0 0 1 2 0l.5.5a1.4 1.4 0 0 1 0 2L7.2 15.3z",
  eye: "M2.5 10s2.7-5 7.5-5 7.5 5 7.5 5-2.7 5-7.5 5-7.5-5-7.5-5ZM10 12.2a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4Z",
  eyeOff:
    "M3.5 3.5l13 13M8.3 5.2A8 8 0 0 1 10 5c4.8 0 7.5 5 7.5 5a13 13 0 0 1-2 2.6M12.8 14.4A7.7 7.7 0 0 1 10 15c-4.8 0-7.5-5-7.5-5a13.4 13.4 0 0 1 3-3.4",
  file: "M5 3h6.5L15 6.5V17H5zM11.5 3v3.5H15",
  filter: "M3.5 5.5h13M6 10h8M8.5 14.5h3",
  forward: "M3.5 10h13M12 5.5l4.5 4.5-4.5 4.5",
  globe:
    "M10 17a7 7 0 1 0 0-14 7 7 0 0 0 0 14ZM3 10h14M10 3c2 2 2.8 4.4 2.8 7S12 15 10 17c-2-2-2.8-4.4-2.8-7S8 5 10 3Z",
  grip: "M7.5 5h.1M7.5 10h.1M7.5 15h.1M12.5 5h.1M12.5 10h.1M12.5 15h.1",
  health: "M2.5 10h3.5l2-5 3.5 10 2-5h4",
  info: "M10 17a7 7 0 1 0 0-14 7 7 0 0 0 0 14ZM10 9.2v4.3M10 6.5v.1",
  key: "M12.5 11.5a4 4 0 1 0-3.8-2.7L3.5 14v2.5H6v-2h2v-2l1.5-1.3a4 4 0 0 0 3 .3ZM13.5 6.6v-.1",
  leave: "M8.5 4h-4v12h4M8 10h8.5M13.5 7l3 3-3 3",
  link: "M8.5 11.5a3 3 0 0 0 4.3.2l2.6-2.6a3 3 0 0 0-4.3-4.3l-1 1M11.5 8.5a3 3 0 0 0-4.3-.2l-2.6 2.6a3 3 0 0 0 4.3 4.3l1-1",
  list: "M7 5.5h9.5M7 10h9.5M7 14.5h9.5M3.5 5.5h.1M3.5 10h.1M3.5 14.5h.1",
  lock: "M5 9h10v7.5H5zM7 9V6.5a3 3 0 0 1 6 0V9",
  mail: "M3 5.5h14v9.5H3zM3.3 6l6.7 5 6.7-5",
  mic: "M10 12.5a2.5 2.5 0 0 0 2.5-2.5V5.5a2.5 2.5 0 0 0-5 0V10a2.5 2.5 0 0 0 2.5 2.5ZM4.8 10a5.2 5.2 0 0 0 10.4 0M10 15.2V18",
  moon: "M16.5 11.5A6.8 6.8 0 0 1 8.5 3.5a6.8 6.8 0 1 0 8 8Z",
  more: "M4.6 10h.8M5 9.6v.8M9.6 10h.8M10 9.6v.8M14.6 10h.8M15 9.6v.8",
  next: "m8 5.5 4.5 4.5L8 14.5",
  note: "M4.5 3.5h11v8.5l-4 4.5h-7zM15.3 12h-4v4.3M7.5 7h5M7.5 10h3",
  pause: "M7.5 5v10M12.5 5v10",
  person: "M10 10a3.2 3.2 0 1 0 0-6.4 3.2 3.2 0 0 0 0 6.4ZM3.8 16.7c.6-3 3-4.5 6.2-4.5s5.6 1.5 6.2 4.5",
  people:
    "M7.5 9.5a2.8 2.8 0 1 0 0-5.6 2.8 2.8 0 0 0 0 5.6ZM2 16.2c.5-2.7 2.6-4.2 5.5-4.2s5 1.5 5.5 4.2M12.7 4.3a2.6 2.6 0 0 1 0 4.9M14.5 12c2 .5 3.2 2 3.5 4.2",
  phone:
    "M5 3.5h2.5l1.3 3.3-1.7 1.3a9 9 0 0 0 4.8 4.8l1.3-1.7 3.3 1.3V15a1.5 1.5 0 0 1-1.5 1.5A11.5 11.5 0 0 1 3.5 5 1.5 1.5 0 0 1 5 3.5Z",
  play: "M7 4.8v10.4l8.2-5.2z",
  plus: "M10 4v12M4 10h12",
  print: "M6 7V3.5h8V7M6 14H3.5V7h13v7H14M6 11.5h8v5H6z",
  reopen: "M4 10a6 6 0 1 0 1.8-4.3L4 7.5M4 3.8v3.7h3.7",
  search: "M9 14.5a5.5 5.5 0 1 0 0-11 5.5 5.5 0 0 0 0 11ZM13 13l4 4",
  send: "m3.5 10 13-6.5-4.5 13-2.5-5.5z",
  slash: "m12.5 3.5-5 13",
  stop: "M10 17a7 7 0 1 0 0-14 7 7 0 0 0 0 14ZM5 5l10 10",
  sun: "M10 13.2a3.2 3.2 0 1 0 0-6.4 3.2 3.2 0 0 0 0 6.4ZM10 2.5v1.5M10 16v1.5M2.5 10H4M16 10h1.5M4.7 4.7l1 1M14.3 14.3l1 1M15.3 4.7l-1 1M5.7 14.3l-1 1",
  sms: "M6.5 2.5h7a1.5 1.5 0 0 1 1.5 1.5v12a1.5 1.5 0 0 1-1.5 1.5h-7A1.5 1.5 0 0 1 5 16V4a1.5 1.5 0 0 1 1.5-1.5ZM9 15h2M8 6.5h4M8 9.5h2.5",
  up: "m5.5 12 4.5-4.5 4.5 4.5",
  trash: "M4 6h12M8 6V4h4v2M5.5 6l.7 10h7.6l.7-10M8.5 9v4.5M11.5 9v4.5",
} as const;

export type IconName = keyof typeof PATHS;

/** These need a thicker stroke to be visible. */
const DOT_ICONS: ReadonlySet<IconName> = new Set<IconName>(["grip", "more"]);

/** Scales with the font size. `size` is in pixels at the default of 16px. */
export function Icon({ name, size = 20 }: { name: IconName; size?: number }) {
  return (
    <svg
      viewBox="0 0 20 20"
      width={`${size / 16}rem`}
      height={`${size / 16}rem`}
      fill="none"
      stroke="currentColor"
      strokeWidth={DOT_ICONS.has(name) ? 2.4 : 1.5}
      strokeLinecap="round"
      strokeLinejoin="round"
      style={{ flex: "none" }}
      aria-hidden="true"
      focusable="false"
    >
      <path d={PATHS[name]} />
    </svg>
  );
}
