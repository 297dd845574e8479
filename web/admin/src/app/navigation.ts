/** Navigation items, in display order. */
import type { LinkProps } from "@tanstack/react-router";
import type { IconName } from "../ui/icon.tsx";

export interface Place {
  to: NonNullable<LinkProps["to"]>;
  label: string;
  /** The label in the mobile tab bar. Items without one go under "More". */
  tab?: string;
  icon: IconName;
  /** The shortcut key, pressed after `g`. */
  key?: string;
  adminOnly?: boolean;
}

export interface Group {
  title?: string;
  places: readonly Place[];
}

const GROUPS: readonly Group[] = [
  {
    places: [
      { to: "/inbox", label: "Live Chat", tab: "Live Chat", icon: "chat", key: "c" },
      { to: "/notifications", label: "Mobile Notifications", tab: "Notifications", icon: "sms", key: "n" },
      { to: "/reports", label: "Reports", tab: "Reports", icon: "bars" },
    ],
  },
  {
    title: "Settings",
    places: [
      { to: "/business", label: "Business", icon: "clock", key: "h" },
      { to: "/widget", label: "Chat widget", icon: "globe", key: "w" },
      { to: "/replies", label: "Replies", icon: "bolt", key: "q" },
      { to: "/team", label: "Team", icon: "people", key: "t" },
      { to: "/integrations", label: "Integrations", icon: "link", adminOnly: true },
      { to: "/health", label: "Health", icon: "health" },
      { to: "/audit", label: "Audit log", icon: "list", adminOnly: true },
    ],
  },
];

export const PERSONAL: readonly Place[] = [
  { to: "/profile", label: "Profile", icon: "person" },
  { to: "/phone", label: "My notifications", icon: "bell" },
];

export function groupsFor(isAdmin: boolean): readonly Group[] {
  return GROUPS.map((group) => ({
    ...group,
    places: group.places.filter((place) => isAdmin || !place.adminOnly),
  }));
}
