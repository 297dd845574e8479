/** All routes of the fake admin-api. Each feature has its own file. */

import { AUTO_REPLY_ROUTES } from "./auto-replies.ts";
import { BUSINESS_ROUTES } from "./business.ts";
import { FILE_ROUTES } from "./files.ts";
import { INBOX_ROUTES } from "./inbox.ts";
import { INTEGRATION_ROUTES } from "./integrations.ts";
import { NOTIFICATION_ROUTES } from "./notifications.ts";
import { ON_CALL_ROUTES } from "./on-call.ts";
import { OPERATIONS_ROUTES } from "./operations.ts";
import { PUSH_ROUTES } from "./push.ts";
import { REPORT_ROUTES } from "./reports.ts";
import type { FakeRoute } from "./route-helpers.ts";
import { ROUTING_ROUTES } from "./routing.ts";
import { SESSION_ROUTES } from "./session.ts";
import { SETUP_ROUTES } from "./setup.ts";
import { TEAM_ROUTES } from "./team.ts";
import { WIDGET_SETTINGS_ROUTES } from "./widget-settings.ts";

export const ROUTES: readonly FakeRoute[] = [
  ...SESSION_ROUTES,
  ...TEAM_ROUTES,
  ...PUSH_ROUTES,
  ...INBOX_ROUTES,
  ...FILE_ROUTES,
  ...WIDGET_SETTINGS_ROUTES,
  ...OPERATIONS_ROUTES,
  ...BUSINESS_ROUTES,
  ...AUTO_REPLY_ROUTES,
  ...NOTIFICATION_ROUTES,
  ...ROUTING_ROUTES,
  ...ON_CALL_ROUTES,
  ...SETUP_ROUTES,
  ...REPORT_ROUTES,
  ...INTEGRATION_ROUTES,
];
