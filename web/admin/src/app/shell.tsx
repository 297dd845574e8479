/** The layout around every page, with a sidebar on desktop and a tab bar on phones. */
import { useQuery } from "@tanstack/react-query";
import { Link, Outlet } from "@tanstack/react-router";
import { lazy } from "react";
import { healthQuery } from "../features/health/queries.ts";
import { settingsQuery } from "../features/notifications/data.ts";
import { LiveProvider } from "../live/provider.tsx";
import { OverDialogs } from "../ui/over-dialogs.ts";
import { Late, part } from "../ui/part.tsx";
import { GoTo } from "./go-to/go-to.tsx";
import { useMe } from "./session.ts";
import styles from "./shell.module.css";
import { Sidebar } from "./sidebar.tsx";
import { WhoIsThere } from "./who-is-there.tsx";

const CompanyZone = lazy(part(() => import("../features/business/company-zone.ts")));
const AlertKeeper = lazy(part(() => import("../features/phone/keeper.tsx")));

const HEALTH_EVERY_MS = 60_000;

export function Shell() {
  const me = useMe();
  return (
    <div className={styles.shell}>
      <a className="skip" href="#content">
        Skip to content
      </a>
      <Sidebar />
      <GoTo />
      <Late>
        <CompanyZone />
      </Late>
      <div className={styles.side}>
        <LiveProvider key={me.id} userId={me.id}>
          <NobodyIsTold />
          <Late>
            <AlertKeeper />
          </Late>
          <div id="content" className={styles.content} tabIndex={-1}>
            <OverDialogs value={<WhoIsThere />}>
              <Outlet />
            </OverDialogs>
            <WhoIsThere />
          </div>
        </LiveProvider>
      </div>
    </div>
  );
}

/** Warns when notifications are off or failing. That's easy to miss, because chats still arrive. */
function NobodyIsTold() {
  const { data: settings } = useQuery(settingsQuery);
  const { data: health } = useQuery({ ...healthQuery, refetchInterval: HEALTH_EVERY_MS });
  if (settings?.enabled === false)
    return (
      <p className={styles.off}>
        Notifications are off. No one gets a text or push notification about new messages.{" "}
        <Link to="/notifications">Turn on notifications</Link>
      </p>
    );
  if (!health?.words.some(({ part, status }) => status === "alarm" && (part === "sms" || part === "mail")))
    return null;
  return (
    <p className={styles.off}>
      Texts or emails about new chats aren't being delivered. <Link to="/health">See why</Link>
    </p>
  );
}
