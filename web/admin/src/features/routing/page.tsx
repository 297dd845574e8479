/** Mobile Notifications, "Who is told": the rehearsal, turns, calls, groups and desks. */
import { useSuspenseQueries } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { PageHeader } from "../../ui/page-header.tsx";
import { routingQuery } from "../duty/data.ts";
import { Schedule } from "../duty/schedule.tsx";
import { recipientsQuery } from "../notifications/data.ts";
import { Tabs } from "../notifications/tabs.tsx";
import { Desks } from "./desks.tsx";
import { Emergency } from "./emergency.tsx";
import { useRoutingForm } from "./form.tsx";
import { Groups } from "./groups.tsx";
import styles from "./page.module.css";
import { Rehearsal } from "./rehearsal.tsx";
import { TakingTurns } from "./taking-turns.tsx";

export function RoutingPage() {
  const [{ data: stored }, { data: recipients }] = useSuspenseQueries({
    queries: [routingQuery, recipientsQuery],
  });
  const readOnly = useMe().role !== "admin";
  const { part, isDirty, submit, bar } = useRoutingForm(stored, recipients, readOnly);
  return (
    <main>
      <div className="page">
        <PageHeader
          title="Mobile Notifications"
          text={`Routing controls who gets notified and when.${readOnly ? " Only administrators can change these settings." : ""}`}
        />
        <Tabs />
        <Rehearsal {...part} isDirty={isDirty} />
        <form className={styles.form} noValidate onSubmit={submit}>
          <TakingTurns {...part} />
          <Schedule />
          <Emergency {...part} />
          <div className={styles.rare}>
            <Groups {...part} />
            <Desks {...part} />
          </div>
          {bar}
        </form>
      </div>
    </main>
  );
}
