/** The links in notifications that don't name a page directly. See `admin_page` in the domain's `notice_kinds.rs`. */
import type { LinkProps } from "@tanstack/react-router";

/** Returns the page that the link means, or `undefined` for any other URL. */
export function findTextedPage({ pathname, hash }: { pathname: string; hash: string }): LinkProps["to"] {
  if (pathname === "/connections") {
    return "/integrations";
  }
  return pathname === "/notifications" && hash === "limits" ? "/notifications/usage" : undefined;
}
