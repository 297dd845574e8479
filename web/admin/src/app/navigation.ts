/** Navigation items, in display order. */
import type { LinkProps } from "@tanstack/react-router";
import type { IconName } from "../ui/icon.tsx";

export interface NavItem {
  to: NonNullable<LinkProps["to"]>;
  label: string;
  /** The label in the mobile tab bar. Items without one go under "More". */
  tab?: string;
  icon: IconName;
  /** The shortcut key, pressed after `g`. */
  key?: string;
  adminOnly?: boolean;
}

interface NavGroup {
  title?: string;
  items: readonly NavItem[];
}

const GROUPS: readonly NavGroup[] = [
  {
    items: [
      { to: "/inbox", label: "Live Chat", tab: "Live Chat", icon: "chat", key: "c" },
      { to: "/notifications", label: "Mobile Notifications", tab: "Notifications", icon: "sms", key: "n" },
      { to: "/reports", label: "Reports", tab: "Reports", icon: "bars" },
    ],
  },
  {
    title: "Settings",
    items: [
      { to: "/business", label: "Business", icon: "clock", key: "h" },
      { to: "/widget", label: "Chat widget", icon: "globe", key: "w" },
      { to: "/replies", label: "Replies", icon: "bolt", key: "q" },
      { to: "/team", label: "Team", icon: "people", key: "t" },
      { to: "/twilio-and-email", label: "Twilio and email", icon: "mail", adminOnly: true },
      { to: "/integrations", label: "Integrations", icon: "link", adminOnly: true },
      { to: "/health", label: "Health", icon: "health" },
      { to: "/audit", label: "Audit log", icon: "list", adminOnly: true },
    ],
  },
];

export const USER_MENU_ITEMS: readonly NavItem[] = [
  { to: "/profile", label: "Profile", icon: "person" },
  { to: "/phone", label: "My notifications", icon: "bell" },
];

export function getNavGroups(isAdmin: boolean): readonly NavGroup[] {
  return GROUPS.map((group) => ({
    ...group,
    items: group.items.filter((item) => isAdmin || !item.adminOnly),
  }));
}
