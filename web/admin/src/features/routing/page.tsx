/** The Routing tab: on-call rotation, time off, escalation, groups, auto-assignment, and the routing preview. */
import { useSuspenseQueries } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { routingQuery } from "../duty/data.ts";
import { Schedule } from "../duty/schedule.tsx";
import { recipientsQuery } from "../notifications/data.ts";
import { Desks } from "./desks.tsx";
import { Emergency } from "./emergency.tsx";
import { useRoutingForm } from "./form.tsx";
import { Groups } from "./groups.tsx";
import styles from "./page.module.css";
import { Rehearsal } from "./rehearsal.tsx";
import { TakingTurns } from "./taking-turns.tsx";

export function RoutingTab() {
  const [{ data: stored }, { data: recipients }] = useSuspenseQueries({
    queries: [routingQuery, recipientsQuery],
  });
  const readOnly = useMe().role !== "admin";
  const { part, isDirty, submit, bar } = useRoutingForm(stored, recipients, readOnly);
  return (
    <>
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
      <Rehearsal {...part} isDirty={isDirty} />
    </>
  );
}
