/** Mobile Notifications: delivery status, the on/off switch, and Send test, above the tabs. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { createContext, use } from "react";
import { MoreOnPhones } from "../../app/more-on-phones.tsx";
import { InsideMain } from "../../app/route-fallbacks.tsx";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import styles from "./page.module.css";
import { recipientsQuery, settingsQuery } from "./queries.ts";
import { RecipientList } from "./recipients/recipient-list.tsx";
import { SendTestButton, TestSection } from "./send-test/section.tsx";
import { useTestNotification } from "./send-test/use-test-notification.ts";
import { DailyLimits } from "./settings/daily-limits.tsx";
import { SettingsForm } from "./settings/form.tsx";
import { NotificationTypes } from "./settings/notification-types.tsx";
import { QuietHoursSection } from "./settings/quiet-hours.tsx";
import { TextPreview } from "./settings/text-preview.tsx";
import { UrgentKeywords } from "./settings/urgent-keywords.tsx";
import { findFieldError } from "./settings/validation.ts";
import { NotificationsSwitch } from "./status/notifications-switch.tsx";
import { useStatus } from "./status/status.tsx";

const TABS: readonly Tab[] = [
  ["/notifications", "Recipients"],
  ["/notifications/rules", "Rules"],
  ["/notifications/routing", "Routing"],
  ["/notifications/calls", "Calls"],
  ["/notifications/log", "Log"],
  ["/notifications/usage", "Usage"],
];

/** A test started from a recipient's menu shows its progress above the tabs. */
const TestContext = createContext<ReturnType<typeof useTestNotification> | null>(null);

export function NotificationsPage() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  const readOnly = useMe().role !== "admin";
  const status = useStatus(settings, recipients);
  const test = useTestNotification();

  return (
    <main className="page narrow">
      <PageHeader
        title="Mobile Notifications"
        text={status.line}
        actions={
          <div className={styles.actions}>
            {!readOnly && <SendTestButton recipients={recipients} test={test} />}
            <NotificationsSwitch isOn={settings.enabled} readOnly={readOnly} />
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
    <RecipientList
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
      {(props) => (
        <>
          <NotificationTypes {...props} />
          <QuietHoursSection {...props} />
          <MoreOnPhones
            title="Urgent keywords and text preview"
            anchors={["urgent-words", "preview"]}
            forceOpen={findFieldError(props.errors, "urgent_words") !== undefined}
          >
            <UrgentKeywords {...props} />
            <TextPreview {...props} recipients={recipients} />
          </MoreOnPhones>
        </>
      )}
    </SettingsForm>
  );
}

export function UsageTab() {
  return <SettingsForm>{(props) => <DailyLimits {...props} />}</SettingsForm>;
}
