/** Mobile Notifications: whether texts arrive, what was sent, who gets one, and the settings. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { BlockedNumbers } from "./blocked-numbers.tsx";
import { recipientsQuery, settingsQuery } from "./data.ts";
import { Log } from "./log/log.tsx";
import styles from "./page.module.css";
import { Recipients } from "./recipients/list.tsx";
import { Customers } from "./settings/customers.tsx";
import { useSettingsForm } from "./settings/form.tsx";
import { Kinds } from "./settings/kinds.tsx";
import { Limits } from "./settings/limits.tsx";
import { Preview } from "./settings/preview.tsx";
import { QuietHours } from "./settings/quiet-hours.tsx";
import { UrgentWords } from "./settings/urgent-words.tsx";
import { OnSwitch } from "./status/on-switch.tsx";
import { useStatus } from "./status/status.tsx";
import { Tabs } from "./tabs.tsx";
import { useTest } from "./test/run.ts";
import { SendTest, TestSection } from "./test/section.tsx";

export function NotificationsPage() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: recipients } = useSuspenseQuery(recipientsQuery);
  const readOnly = useMe().role !== "admin";
  const status = useStatus(settings, recipients);
  const test = useTest();
  const { part, submit, bar } = useSettingsForm(settings, readOnly);
  return (
    <main>
      <form className="page" noValidate onSubmit={submit}>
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
        <Tabs />
        <div className="columns">
          <div className={styles.aside}>
            <Recipients
              settings={settings}
              recipients={recipients}
              readOnly={readOnly}
              onTest={({ id }) => test.start(id)}
              onCall={({ id }) => test.call(id)}
            />
          </div>
          <div className={styles.main}>
            <TestSection test={test} />
            <Log />
            <Kinds {...part} />
            <QuietHours {...part} />
            <UrgentWords {...part} />
            <Customers {...part} />
            <Limits {...part} />
            <Preview {...part} recipients={recipients} />
            <BlockedNumbers />
          </div>
        </div>
        {bar}
      </form>
    </main>
  );
}
