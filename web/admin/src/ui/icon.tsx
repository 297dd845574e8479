/** Decorative icons. Pair each with visible text or an accessible name. */
import { ICON_PATHS, type IconName } from "@deskbell/core/icons.ts";

export type { IconName };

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
      <path d={ICON_PATHS[name]} />
    </svg>
  );
}
