/** Admin panel routes. Pages are lazy-loaded. */
import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  Outlet,
  redirect,
} from "@tanstack/react-router";
import { quickRepliesQuery } from "../conversations/queries.ts";
import { auditQuery } from "../features/audit/queries.ts";
import { afterChatQuery } from "../features/connections/after-chat.ts";
import { routingQuery } from "../features/duty/data.ts";
import { healthQuery } from "../features/health/queries.ts";
import { inboxSearch } from "../features/inbox/search.ts";
import { recipientsQuery, sendersQuery, settingsQuery } from "../features/notifications/data.ts";
import type { NotificationsSearch } from "../features/notifications/search.ts";
import type { ChatsSearch, NumbersSearch } from "../features/numbers/search.ts";
import { enterSetup, setUpFirst, setupSearch } from "../features/setup/entry.ts";
import { teamQuery } from "../features/team/queries.ts";
import { siteQuery } from "../features/website/queries.ts";
import { part } from "../ui/part.tsx";
import { Failure, NotFound, Pending } from "./failures.tsx";
import { queries } from "./queries.ts";
import { movedTo } from "./redirects.ts";
import { needAdmin, needSession, refuseSession } from "./session.ts";

/**
 * Only provides types for links. Pages do the validation, which keeps it and its strings out of the initial bundle.
 */
function checkedByPage<Search>(search: Record<string, unknown>): Search {
  return search as Search;
}

const root = createRootRoute({
  beforeLoad: ({ location }): void => {
    const page = movedTo(location);
    if (page) throw redirect({ href: page + location.href.slice(location.pathname.length), replace: true });
  },
  component: Outlet,
  notFoundComponent: NotFound,
});

const login = createRoute({
  getParentRoute: () => root,
  path: "/login",
  validateSearch: (search: Record<string, unknown>): { next?: string } =>
    typeof search.next === "string" ? { next: search.next } : {},
  beforeLoad: async () => {
    await refuseSession();
    await setUpFirst();
  },
  component: lazyRouteComponent(
    part(() => import("../features/session/page.tsx")),
    "LoginPage",
  ),
});

const invite = createRoute({
  getParentRoute: () => root,
  path: "/invite",
  component: lazyRouteComponent(
    part(() => import("../features/invite/page.tsx")),
    "InvitePage",
  ),
});

const setup = createRoute({
  getParentRoute: () => root,
  path: "/setup",
  validateSearch: setupSearch,
  beforeLoad: enterSetup,
  component: lazyRouteComponent(
    part(() => import("../features/setup/page.tsx")),
    "SetupPage",
  ),
});

/** Parent of all routes that require a session. */
const shell = createRoute({
  getParentRoute: () => root,
  id: "shell",
  beforeLoad: needSession,
  // Settings determine date formats, but the app still opens if they fail to load.
  loader: () => queries.prefetchQuery({ ...settingsQuery, retry: false }),
  component: lazyRouteComponent(
    part(() => import("./shell.tsx")),
    "Shell",
  ),
});

const home = createRoute({
  getParentRoute: () => shell,
  path: "/",
  beforeLoad: () => {
    throw redirect({ to: "/inbox" });
  },
});

const inbox = createRoute({
  getParentRoute: () => shell,
  path: "/inbox",
  validateSearch: inboxSearch,
  component: lazyRouteComponent(
    part(() => import("../features/inbox/page.tsx")),
    "InboxPage",
  ),
});
const noChat = createRoute({
  getParentRoute: () => inbox,
  path: "/",
  component: lazyRouteComponent(
    part(() => import("../features/inbox/no-chat.tsx")),
    "NoChat",
  ),
});
const chat = createRoute({
  getParentRoute: () => inbox,
  path: "$id",
  component: lazyRouteComponent(
    part(() => import("../features/inbox/chat/chat.tsx")),
    "ChatPage",
  ),
});

const numbers = createRoute({
  getParentRoute: () => shell,
  path: "/reports",
  validateSearch: checkedByPage<NumbersSearch>,
  component: lazyRouteComponent(
    part(() => import("../features/numbers/page.tsx")),
    "NumbersPage",
  ),
});

const countedChats = createRoute({
  getParentRoute: () => shell,
  path: "/reports/chats",
  validateSearch: checkedByPage<ChatsSearch>,
  component: lazyRouteComponent(
    part(() => import("../features/numbers/chats-page.tsx")),
    "ChatsPage",
  ),
});

const team = createRoute({
  getParentRoute: () => shell,
  path: "/team",
  loader: () => queries.ensureQueryData(teamQuery),
  component: lazyRouteComponent(
    part(() => import("../features/team/page.tsx")),
    "TeamPage",
  ),
});

const connections = createRoute({
  getParentRoute: () => shell,
  path: "/integrations",
  beforeLoad: needAdmin,
  component: lazyRouteComponent(
    part(() => import("../features/connections/page.tsx")),
    "ConnectionsPage",
  ),
});

const profile = createRoute({
  getParentRoute: () => shell,
  path: "/profile",
  component: lazyRouteComponent(
    part(() => import("../features/profile/page.tsx")),
    "ProfilePage",
  ),
});

const phone = createRoute({
  getParentRoute: () => shell,
  path: "/phone",
  component: lazyRouteComponent(
    part(() => import("../features/phone/page.tsx")),
    "PhonePage",
  ),
});

const business = createRoute({
  getParentRoute: () => shell,
  path: "/business",
  loader: () => Promise.all([queries.ensureQueryData(settingsQuery), queries.ensureQueryData(siteQuery)]),
  component: lazyRouteComponent(
    part(() => import("../features/business/page.tsx")),
    "BusinessPage",
  ),
});

const widget = createRoute({
  getParentRoute: () => shell,
  path: "/widget",
  loader: () => queries.ensureQueryData(siteQuery),
  component: lazyRouteComponent(
    part(() => import("../features/website/page.tsx")),
    "WidgetPage",
  ),
});

const widgetSetup = createRoute({
  getParentRoute: () => widget,
  path: "/",
  component: lazyRouteComponent(
    part(() => import("../features/website/page.tsx")),
    "SetupTab",
  ),
});

const ratings = createRoute({
  getParentRoute: () => widget,
  path: "ratings",
  beforeLoad: needAdmin,
  loader: () => queries.ensureQueryData(afterChatQuery),
  component: lazyRouteComponent(
    part(() => import("../features/connections/after-chat-form.tsx")),
    "RatingsTab",
  ),
});

const audit = createRoute({
  getParentRoute: () => shell,
  path: "/audit",
  loader: () => queries.ensureInfiniteQueryData(auditQuery),
  component: lazyRouteComponent(
    part(() => import("../features/audit/page.tsx")),
    "AuditPage",
  ),
});

const health = createRoute({
  getParentRoute: () => shell,
  path: "/health",
  loader: () => queries.ensureQueryData(healthQuery),
  component: lazyRouteComponent(
    part(() => import("../features/health/page.tsx")),
    "HealthPage",
  ),
});

const notifications = createRoute({
  getParentRoute: () => shell,
  path: "/notifications",

  loader: () =>
    Promise.all([
      queries.ensureQueryData(settingsQuery),
      queries.ensureQueryData(recipientsQuery),
      queries.ensureQueryData(sendersQuery),
    ]),
  component: lazyRouteComponent(
    part(() => import("../features/notifications/page.tsx")),
    "NotificationsPage",
  ),
});

const recipients = createRoute({
  getParentRoute: () => notifications,
  path: "/",
  component: lazyRouteComponent(
    part(() => import("../features/notifications/page.tsx")),
    "RecipientsTab",
  ),
});

const rules = createRoute({
  getParentRoute: () => notifications,
  path: "rules",
  component: lazyRouteComponent(
    part(() => import("../features/notifications/page.tsx")),
    "RulesTab",
  ),
});

const routing = createRoute({
  getParentRoute: () => notifications,
  path: "routing",
  loader: () => queries.ensureQueryData(routingQuery),
  component: lazyRouteComponent(
    part(() => import("../features/routing/page.tsx")),
    "RoutingTab",
  ),
});

const log = createRoute({
  getParentRoute: () => notifications,
  path: "log",
  validateSearch: checkedByPage<NotificationsSearch>,
  component: lazyRouteComponent(
    part(() => import("../features/notifications/log/log.tsx")),
    "Log",
  ),
});

const usage = createRoute({
  getParentRoute: () => notifications,
  path: "usage",
  component: lazyRouteComponent(
    part(() => import("../features/notifications/page.tsx")),
    "UsageTab",
  ),
});

const replies = createRoute({
  getParentRoute: () => shell,
  path: "/replies",
  component: lazyRouteComponent(
    part(() => import("../features/replies/page.tsx")),
    "RepliesPage",
  ),
});

const quickReplies = createRoute({
  getParentRoute: () => replies,
  path: "/",
  loader: () => queries.ensureQueryData(quickRepliesQuery),
  component: lazyRouteComponent(
    part(() => import("../features/quick-replies/page.tsx")),
    "QuickRepliesTab",
  ),
});

const autoReplies = createRoute({
  getParentRoute: () => replies,
  path: "auto",
  loader: () => queries.ensureQueryData(settingsQuery),
  component: lazyRouteComponent(
    part(() => import("../features/replies/page.tsx")),
    "AutoRepliesTab",
  ),
});

const offlineReplies = createRoute({
  getParentRoute: () => replies,
  path: "offline",
  loader: () => queries.ensureQueryData(settingsQuery),
  component: lazyRouteComponent(
    part(() => import("../features/replies/page.tsx")),
    "OfflineRepliesTab",
  ),
});

const blockedNumbers = createRoute({
  getParentRoute: () => replies,
  path: "blocked",
  component: lazyRouteComponent(
    part(() => import("../features/notifications/blocked-numbers.tsx")),
    "BlockedNumbers",
  ),
});

const office = [team, connections, profile, phone, business, audit, health] as const;

const routes = root.addChildren([
  login,
  invite,
  setup,
  shell.addChildren([
    ...office,
    numbers,
    countedChats,
    notifications.addChildren([recipients, rules, routing, log, usage]),
    widget.addChildren([widgetSetup, ratings]),
    replies.addChildren([quickReplies, autoReplies, offlineReplies, blockedNumbers]),
    home,
    inbox.addChildren([noChat, chat]),
  ]),
]);

export const router = createRouter({
  routeTree: routes,
  defaultPreload: "intent",
  defaultErrorComponent: Failure,
  defaultNotFoundComponent: NotFound,
  defaultPendingComponent: Pending,
  scrollRestoration: false,
});

declare module "@tanstack/react-router" {
  interface Register {
    router: typeof router;
  }
}
