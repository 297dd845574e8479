/** Maps URLs from earlier releases, which live on in bookmarks and sent texts, to current pages. */
import type { LinkProps } from "@tanstack/react-router";

type Page = NonNullable<LinkProps["to"]>;

const REDIRECTS: Readonly<Record<string, Page>> = {
  "/connections": "/integrations",
  "/connections#after-chat": "/widget/ratings",
  "/hours": "/business",
  "/hours#automatic": "/replies/auto",
  "/notifications#blocked": "/replies/blocked",
  "/notifications#customers": "/replies/offline",
  "/notifications#kinds": "/notifications/rules",
  "/notifications#limits": "/notifications/usage",
  "/notifications#preview": "/notifications/rules",
  "/notifications#quiet-hours": "/notifications/rules",
  "/notifications#sent": "/notifications/log",
  "/notifications#urgent-words": "/notifications/rules",
  "/notifications/routing#calls": "/notifications/calls",
  "/notifications/who-is-told": "/notifications/routing",
  "/numbers": "/reports",
  "/numbers/chats": "/reports/chats",
  "/quick-replies": "/replies",
  "/website": "/widget",
};

const LOG_FILTERS = ["q", "days", "missed", "step", "kind", "recipient_id"];

interface RouteLocation {
  pathname: string;
  search: object;
  hash: string;
}

export function findRedirect({ pathname, search, hash }: RouteLocation): Page | undefined {
  const path = pathname.replace(/\/$/, "");
  const isFilteredLog = path === "/notifications" && LOG_FILTERS.some((name) => name in search);
  return REDIRECTS[`${path}#${hash}`] ?? (isFilteredLog ? "/notifications/log" : REDIRECTS[path]);
}
