/** What the navigation offers, in its order. */
import type { LinkProps } from "@tanstack/react-router";
import type { IconName } from "../ui/icon.tsx";

export interface Place {
  to: NonNullable<LinkProps["to"]>;
  label: string;
  /** Its name among the tabs at the bottom of a phone. Places without one are behind "More". */
  tab?: string;
  icon: IconName;
  /** Leads there after `g`. */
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
      { to: "/inbox", label: "Live Chat", tab: "Chats", icon: "chat", key: "c" },
      { to: "/numbers", label: "Numbers", icon: "bars" },
    ],
  },
  {
    title: "How we are reached",
    places: [
      { to: "/notifications", label: "Mobile Notifications", tab: "Texts", icon: "sms", key: "n" },
      { to: "/phone", label: "Your phone", icon: "bell" },
      { to: "/hours", label: "Opening hours", icon: "clock", key: "h" },
    ],
  },
  {
    title: "What customers see",
    places: [
      { to: "/website", label: "Chat window", icon: "globe", key: "w" },
      { to: "/quick-replies", label: "Quick replies", tab: "Replies", icon: "bolt", key: "q" },
    ],
  },
  {
    title: "Company",
    places: [
      { to: "/team", label: "Team", icon: "people", key: "t" },
      { to: "/connections", label: "Connections", icon: "link", adminOnly: true },
      { to: "/health", label: "Health", icon: "health" },
      { to: "/audit", label: "Changes", icon: "list", adminOnly: true },
    ],
  },
];

export function groupsFor(isAdmin: boolean): readonly Group[] {
  return GROUPS.map((group) => ({
    ...group,
    places: group.places.filter((place) => isAdmin || !place.adminOnly),
  }));
}
