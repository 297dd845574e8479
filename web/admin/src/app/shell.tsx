/** The layout around every page, with a sidebar on desktop and a tab bar on phones. */

import { useQuery } from "@tanstack/react-query";
import { Link, Outlet } from "@tanstack/react-router";
import { lazy } from "react";
import { healthQuery } from "../features/health/queries.ts";
import { settingsQuery } from "../features/notifications/queries.ts";
import { LiveProvider } from "../live/provider.tsx";
import { lazyImport } from "../ui/lazy-import.tsx";
import { NestedDialogContext } from "../ui/nested-dialog-context.ts";
import { AfterFirstScreen } from "./after-first-screen.tsx";
import { CommandPalette } from "./command-palette/command-palette.tsx";
import { ReauthPrompt } from "./reauth-prompt.tsx";
import { useMe } from "./session.ts";
import styles from "./shell.module.css";
import { Sidebar } from "./sidebar.tsx";

const TimeZoneInitializer = lazy(lazyImport(() => import("../features/business/business-time-zone.ts")));
const PushSubscriptionSync = lazy(
  lazyImport(() => import("../features/push-notifications/push-controller.tsx")),
);

const HEALTH_POLL_INTERVAL_MS = 60_000;

export function Shell() {
  const me = useMe();
  return (
    <div className={styles.shell}>
      <a className="skip" href="#content">
        Skip to content
      </a>
      <Sidebar />
      <CommandPalette />
      <AfterFirstScreen>
        <TimeZoneInitializer />
      </AfterFirstScreen>
      <div className={styles.side}>
        <LiveProvider key={me.id} userId={me.id}>
          <NotificationsWarning />
          <AfterFirstScreen>
            <PushSubscriptionSync />
          </AfterFirstScreen>
          <div id="content" className={styles.content} tabIndex={-1}>
            <NestedDialogContext value={<ReauthPrompt />}>
              <Outlet />
            </NestedDialogContext>
            <ReauthPrompt />
          </div>
        </LiveProvider>
      </div>
    </div>
  );
}

/** Warns when notifications are off or failing. That's easy to miss, because chats still arrive. */
function NotificationsWarning() {
  const { data: settings } = useQuery(settingsQuery);
  const { data: health } = useQuery({ ...healthQuery, refetchInterval: HEALTH_POLL_INTERVAL_MS });

  if (settings?.enabled === false) {
    return (
      <p className={styles.off}>
        Notifications are off. No one gets a text or push notification about new messages.{" "}
        <Link to="/notifications">Turn on notifications</Link>
      </p>
    );
  }

  const isDeliveryFailing = health?.words.some(
    ({ part, status }) => status === "alarm" && (part === "sms" || part === "mail"),
  );
  if (!isDeliveryFailing) {
    return null;
  }
  return (
    <p className={styles.off}>
      Texts or emails about new chats aren't being delivered. <Link to="/health">See why</Link>
    </p>
  );
}
