/** Mobile Notifications: who is texted, about what, when and for how much; and what came of it. */
import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useRef, useState } from "react";
import { useMe } from "../../app/session.ts";
import { scrolling } from "../../ui/motion.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { TabPanel, Tabs } from "../../ui/tabs.tsx";
import { healthQuery } from "../health/queries.ts";
import { BlockedNumbers } from "./blocked-numbers.tsx";
import { type LogFilter, recipientsQuery, settingsQuery } from "./data.ts";
import { LastText } from "./last-text.tsx";
import { LogPanel } from "./log/panel.tsx";
import styles from "./page.module.css";
import { Recipients } from "./recipients/list.tsx";
import { Customers } from "./settings/customers.tsx";
import { Kinds } from "./settings/kinds.tsx";
import { Limits } from "./settings/limits.tsx";
import { Master } from "./settings/master.tsx";
import { Preview } from "./settings/preview.tsx";
import { QuietHours } from "./settings/quiet-hours.tsx";
import { UrgentWords } from "./settings/urgent-words.tsx";
import { Spend } from "./spend/card.tsx";
import { TestCard } from "./test/card.tsx";
import { useTest } from "./test/run.ts";
import type { Recipient } from "./types.ts";

const route = getRouteApi("/shell/notifications");

export function NotificationsPage() {
  const { tab = "setup", ...filter } = route.useSearch();
  const navigate = route.useNavigate();
  // Once they were looked at, what is typed into the settings stays while the log is open.
  const [isKept, keep] = useState(false);
  if (tab === "setup" && !isKept) keep(true);
  const go = (search: { tab?: "log" } & LogFilter) =>
    void navigate({ search, replace: true, resetScroll: false });
  return (
    <main className={`page ${styles.page}`}>
      <PageHeader
        title="Mobile Notifications"
        text="Text messages to you and your managers when a customer writes."
      />
      <Tabs
        label="Mobile Notifications"
        tabs={[
          { id: "setup", label: "Settings" },
          { id: "log", label: "Log" },
        ]}
        value={tab}
        onChange={(next) => go(next === "log" ? { tab: "log" } : {})}
      >
        <TabPanel id="setup" kept={isKept}>
          <Setup />
        </TabPanel>
        <TabPanel id="log">
          <LogPanel filter={filter} onFilter={(next) => go({ tab: "log", ...next })} onTest={() => go({})} />
        </TabPanel>
      </Tabs>
    </main>
  );
}

function Setup() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  const trouble = useQuery(healthQuery).data?.words.find(({ part, remedy }) => part === "sms" && remedy);
  const readOnly = useMe().role !== "admin";
  const test = useTest();
  const testCard = useRef<HTMLDivElement>(null);
  const testOne = ({ id }: Recipient) => {
    test.start(id);
    testCard.current?.scrollIntoView({ block: "nearest", behavior: scrolling() });
  };
  return (
    <div className={styles.cards}>
      <div className={styles.wide}>
        {readOnly && <Notice>Only an administrator can change these settings. You see how they are.</Notice>}
        {trouble ? (
          <Notice kind="warning">
            <b>{trouble.title}</b> {trouble.remedy}
          </Notice>
        ) : (
          <LastText isOn={settings.enabled} />
        )}
      </div>
      <Master settings={settings} recipients={recipients} readOnly={readOnly} />
      <Recipients recipients={recipients} readOnly={readOnly} onTest={testOne} />
      <div className={styles.aside}>
        <div ref={testCard} className={styles.test}>
          <TestCard recipients={recipients} readOnly={readOnly} test={test} />
        </div>
        <Spend />
        <Preview settings={settings} recipients={recipients} readOnly={readOnly} />
      </div>
      <Kinds settings={settings} readOnly={readOnly} />
      <UrgentWords settings={settings} readOnly={readOnly} />
      <QuietHours settings={settings} readOnly={readOnly} />
      <Limits settings={settings} readOnly={readOnly} />
      <Customers settings={settings} readOnly={readOnly} />
      <BlockedNumbers />
    </div>
  );
}
