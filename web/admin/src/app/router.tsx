/** Admin panel routes. Pages other than Live Chat are lazy-loaded. */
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
import { healthQuery } from "../features/health/queries.ts";
import { NoChatSelected } from "../features/inbox/no-chat-selected.tsx";
import { InboxPage } from "../features/inbox/page.tsx";
import { parseInboxSearch } from "../features/inbox/search-params.ts";
import { postChatQuery } from "../features/integrations/post-chat-query.ts";
import { recipientsQuery, sendersQuery, settingsQuery } from "../features/notifications/queries.ts";
import type { NotificationsSearch } from "../features/notifications/search-params.ts";
import { routingQuery } from "../features/on-call/queries.ts";
import type { ChatsSearch, ReportsSearch } from "../features/reports/search-params.ts";
import {
  parseSetupSearch,
  redirectIfSetupNeeded,
  requireSetupAccess,
} from "../features/setup/route-guards.ts";
import { teamQuery } from "../features/team/queries.ts";
import { siteQuery } from "../features/widget-settings/queries.ts";
import { lazyImport } from "../ui/lazy-import.tsx";
import { queryClient } from "./query-client.ts";
import { NotFound, RouteError, RoutePending } from "./route-fallbacks.tsx";
import { redirectIfLoggedIn, requireAdmin, requireSession } from "./session.ts";
import { Shell } from "./shell.tsx";
import { findTextedPage } from "./texted-links.ts";

/**
 * Only provides types for links. Pages do the validation, which keeps it and its strings out of the initial bundle.
 */
function uncheckedSearch<Search>(search: Record<string, unknown>): Search {
  return search as Search;
}

const lazyPage: typeof lazyRouteComponent = (load, name) => lazyRouteComponent(lazyImport(load), name);

const root = createRootRoute({
  beforeLoad: ({ location }): void => {
    const page = findTextedPage(location);
    if (page) {
      throw redirect({ href: page + location.href.slice(location.pathname.length), replace: true });
    }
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
    await redirectIfLoggedIn();
    await redirectIfSetupNeeded();
  },
  component: lazyPage(() => import("../features/login/page.tsx"), "LoginPage"),
});

const forgotPassword = createRoute({
  getParentRoute: () => root,
  path: "/forgot-password",
  component: lazyPage(() => import("../features/login/forgot-password-page.tsx"), "ForgotPasswordPage"),
});

const resetPassword = createRoute({
  getParentRoute: () => root,
  path: "/reset-password",
  component: lazyPage(() => import("../features/login/reset-password-page.tsx"), "ResetPasswordPage"),
});

const invite = createRoute({
  getParentRoute: () => root,
  path: "/invite",
  component: lazyPage(() => import("../features/invite/page.tsx"), "InvitePage"),
});

const setup = createRoute({
  getParentRoute: () => root,
  path: "/setup",
  validateSearch: parseSetupSearch,
  beforeLoad: requireSetupAccess,
  component: lazyPage(() => import("../features/setup/page.tsx"), "SetupPage"),
});

/** Parent of all routes that require a session. */
const shell = createRoute({
  getParentRoute: () => root,
  id: "shell",
  beforeLoad: requireSession,
  // Settings determine date formats, but the app still opens if they fail to load.
  loader: () => queryClient.prefetchQuery({ ...settingsQuery, retry: false }),
  component: Shell,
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
  validateSearch: parseInboxSearch,
  component: InboxPage,
});
const noChat = createRoute({
  getParentRoute: () => inbox,
  path: "/",
  component: NoChatSelected,
});
const chat = createRoute({
  getParentRoute: () => inbox,
  path: "$id",
  component: lazyPage(() => import("../features/inbox/chat/chat.tsx"), "ChatPage"),
});

const reports = createRoute({
  getParentRoute: () => shell,
  path: "/reports",
  validateSearch: uncheckedSearch<ReportsSearch>,
  component: lazyPage(() => import("../features/reports/page.tsx"), "ReportsPage"),
});

const reportChats = createRoute({
  getParentRoute: () => shell,
  path: "/reports/chats",
  validateSearch: uncheckedSearch<ChatsSearch>,
  component: lazyPage(() => import("../features/reports/chats-page.tsx"), "ReportChatsPage"),
});

const team = createRoute({
  getParentRoute: () => shell,
  path: "/team",
  loader: () =>
    Promise.all([queryClient.ensureQueryData(teamQuery), queryClient.ensureQueryData(recipientsQuery)]),
  component: lazyPage(() => import("../features/team/page.tsx"), "TeamPage"),
});

const integrations = createRoute({
  getParentRoute: () => shell,
  path: "/integrations",
  beforeLoad: requireAdmin,
  component: lazyPage(() => import("../features/integrations/page.tsx"), "IntegrationsPage"),
});

const connections = createRoute({
  getParentRoute: () => shell,
  path: "/twilio-and-email",
  beforeLoad: requireAdmin,
  component: lazyPage(() => import("../features/connections/page.tsx"), "ConnectionsPage"),
});

const profile = createRoute({
  getParentRoute: () => shell,
  path: "/profile",
  component: lazyPage(() => import("../features/profile/page.tsx"), "ProfilePage"),
});

const myNotifications = createRoute({
  getParentRoute: () => shell,
  path: "/phone",
  component: lazyPage(() => import("../features/push-notifications/page.tsx"), "MyNotificationsPage"),
});

const business = createRoute({
  getParentRoute: () => shell,
  path: "/business",
  loader: () =>
    Promise.all([queryClient.ensureQueryData(settingsQuery), queryClient.ensureQueryData(siteQuery)]),
  component: lazyPage(() => import("../features/business/page.tsx"), "BusinessPage"),
});

const widget = createRoute({
  getParentRoute: () => shell,
  path: "/widget",
  loader: () => queryClient.ensureQueryData(siteQuery),
  component: lazyPage(() => import("../features/widget-settings/page.tsx"), "WidgetPage"),
});

const widgetSetup = createRoute({
  getParentRoute: () => widget,
  path: "/",
  component: lazyPage(() => import("../features/widget-settings/page.tsx"), "SetupTab"),
});

const ratings = createRoute({
  getParentRoute: () => widget,
  path: "ratings",
  beforeLoad: requireAdmin,
  loader: () => queryClient.ensureQueryData(postChatQuery),
  component: lazyPage(() => import("../features/integrations/post-chat-form.tsx"), "RatingsTab"),
});

const audit = createRoute({
  getParentRoute: () => shell,
  path: "/audit",
  loader: () => queryClient.ensureInfiniteQueryData(auditQuery),
  component: lazyPage(() => import("../features/audit/page.tsx"), "AuditPage"),
});

const health = createRoute({
  getParentRoute: () => shell,
  path: "/health",
  loader: () => queryClient.ensureQueryData(healthQuery),
  component: lazyPage(() => import("../features/health/page.tsx"), "HealthPage"),
});

const notifications = createRoute({
  getParentRoute: () => shell,
  path: "/notifications",

  loader: () =>
    Promise.all([
      queryClient.ensureQueryData(settingsQuery),
      queryClient.ensureQueryData(recipientsQuery),
      queryClient.ensureQueryData(sendersQuery),
    ]),
  component: lazyPage(() => import("../features/notifications/page.tsx"), "NotificationsPage"),
});

const recipients = createRoute({
  getParentRoute: () => notifications,
  path: "/",
  component: lazyPage(() => import("../features/notifications/page.tsx"), "RecipientsTab"),
});

const rules = createRoute({
  getParentRoute: () => notifications,
  path: "rules",
  component: lazyPage(() => import("../features/notifications/page.tsx"), "RulesTab"),
});

const routing = createRoute({
  getParentRoute: () => notifications,
  path: "routing",
  loader: () => queryClient.ensureQueryData(routingQuery),
  component: lazyPage(() => import("../features/routing/page.tsx"), "RoutingTab"),
});

const calls = createRoute({
  getParentRoute: () => notifications,
  path: "calls",
  loader: () => queryClient.ensureQueryData(routingQuery),
  component: lazyPage(() => import("../features/routing/page.tsx"), "CallsTab"),
});

const log = createRoute({
  getParentRoute: () => notifications,
  path: "log",
  validateSearch: uncheckedSearch<NotificationsSearch>,
  component: lazyPage(() => import("../features/notifications/log/delivery-log.tsx"), "DeliveryLog"),
});

const usage = createRoute({
  getParentRoute: () => notifications,
  path: "usage",
  component: lazyPage(() => import("../features/notifications/page.tsx"), "UsageTab"),
});

const replies = createRoute({
  getParentRoute: () => shell,
  path: "/replies",
  component: lazyPage(() => import("../features/replies/page.tsx"), "RepliesPage"),
});

const quickReplies = createRoute({
  getParentRoute: () => replies,
  path: "/",
  loader: () => queryClient.ensureQueryData(quickRepliesQuery),
  component: lazyPage(() => import("../features/quick-replies/page.tsx"), "QuickRepliesTab"),
});

const autoReplies = createRoute({
  getParentRoute: () => replies,
  path: "auto",
  loader: () => queryClient.ensureQueryData(settingsQuery),
  component: lazyPage(() => import("../features/replies/page.tsx"), "AutoRepliesTab"),
});

const offlineReplies = createRoute({
  getParentRoute: () => replies,
  path: "offline",
  loader: () => queryClient.ensureQueryData(settingsQuery),
  component: lazyPage(() => import("../features/replies/page.tsx"), "OfflineRepliesTab"),
});

const blockedNumbers = createRoute({
  getParentRoute: () => replies,
  path: "blocked",
  component: lazyPage(() => import("../features/notifications/blocked-numbers.tsx"), "BlockedNumbers"),
});

const settingsRoutes = [
  team,
  connections,
  integrations,
  profile,
  myNotifications,
  business,
  audit,
  health,
] as const;

const routes = root.addChildren([
  login,
  forgotPassword,
  resetPassword,
  invite,
  setup,
  shell.addChildren([
    ...settingsRoutes,
    reports,
    reportChats,
    notifications.addChildren([recipients, rules, routing, calls, log, usage]),
    widget.addChildren([widgetSetup, ratings]),
    replies.addChildren([quickReplies, autoReplies, offlineReplies, blockedNumbers]),
    home,
    inbox.addChildren([noChat, chat]),
  ]),
]);

export const router = createRouter({
  routeTree: routes,
  defaultPreload: "intent",
  defaultErrorComponent: RouteError,
  defaultNotFoundComponent: NotFound,
  defaultPendingComponent: RoutePending,
  scrollRestoration: false,
});

declare module "@tanstack/react-router" {
  interface Register {
    router: typeof router;
  }
}
