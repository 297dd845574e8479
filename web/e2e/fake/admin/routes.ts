/** All routes of the fake admin-api. Each feature has its own file. */
import { ALERTS } from "./alerts.ts";
import { AUTO_ANSWERS } from "./auto-answers.ts";
import { BUSINESS } from "./business.ts";
import { connectionRoutes } from "./connections.ts";
import { DUTY } from "./duty.ts";
import { FILES } from "./files.ts";
import { INBOX } from "./inbox.ts";
import { NOTIFICATIONS } from "./notifications.ts";
import { NUMBERS } from "./numbers.ts";
import { OPERATIONS } from "./operations.ts";
import { PEOPLE } from "./people.ts";
import type { FakeRoute } from "./route.ts";
import { ROUTING } from "./routing.ts";
import { SESSION } from "./session.ts";
import { SETUP } from "./setup.ts";
import { SITE } from "./site.ts";

export const ROUTES: readonly FakeRoute[] = [
  ...SESSION,
  ...PEOPLE,
  ...ALERTS,
  ...INBOX,
  ...FILES,
  ...SITE,
  ...OPERATIONS,
  ...BUSINESS,
  ...AUTO_ANSWERS,
  ...NOTIFICATIONS,
  ...ROUTING,
  ...DUTY,
  ...SETUP,
  ...NUMBERS,
  ...connectionRoutes,
];
