/** Mobile Notifications: delivery status, the on/off switch, and Send test, above five tabs. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { createContext, use } from "react";
import { InsideMain } from "../../app/failures.tsx";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { recipientsQuery, settingsQuery } from "./data.ts";
import styles from "./page.module.css";
import { Recipients } from "./recipients/list.tsx";
import { SettingsForm } from "./settings/form.tsx";
import { Kinds } from "./settings/kinds.tsx";
import { Limits } from "./settings/limits.tsx";
import { Preview } from "./settings/preview.tsx";
import { QuietHours } from "./settings/quiet-hours.tsx";
import { UrgentWords } from "./settings/urgent-words.tsx";
import { OnSwitch } from "./status/on-switch.tsx";
import { useStatus } from "./status/status.tsx";
import { useTest } from "./test/run.ts";
import { SendTest, TestSection } from "./test/section.tsx";

const TABS: readonly Tab[] = [
  ["/notifications", "Recipients"],
  ["/notifications/rules", "Rules"],
  ["/notifications/routing", "Routing"],
  ["/notifications/log", "Log"],
  ["/notifications/usage", "Usage"],
];

/** A test started from a recipient's menu shows its progress above the tabs. */
const TestContext = createContext<ReturnType<typeof useTest> | null>(null);

export function NotificationsPage() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  const readOnly = useMe().role !== "admin";
  const status = useStatus(settings, recipients);
  const test = useTest();
  return (
    <main className="page narrow">
      <PageHeader
        title="Mobile Notifications"
        text={status.line}
        actions={
          <div className={styles.actions}>
            {!readOnly && <SendTest recipients={recipients} test={test} />}
            <OnSwitch isOn={settings.enabled} readOnly={readOnly} />
          </div>
        }
      />
      {status.remedy}
      {readOnly && <small>Only administrators can edit these settings.</small>}
      <TestSection test={test} />
      <Tabs tabs={TABS} />
      <TestContext value={test}>
        <InsideMain value>
          <Outlet />
        </InsideMain>
      </TestContext>
    </main>
  );
}

export function RecipientsTab() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  const readOnly = useMe().role !== "admin";
  const test = use(TestContext);
  return (
    <Recipients
      settings={settings}
      recipients={recipients}
      readOnly={readOnly}
      onTest={({ id }) => test?.start(id)}
      onCall={({ id }) => test?.call(id)}
    />
  );
}

export function RulesTab() {
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  return (
    <SettingsForm>
      {(part) => (
        <>
          <Kinds {...part} />
          <UrgentWords {...part} />
          <QuietHours {...part} />
          <Preview {...part} recipients={recipients} />
        </>
      )}
    </SettingsForm>
  );
}

export function UsageTab() {
  return <SettingsForm>{(part) => <Limits {...part} />}</SettingsForm>;
}
