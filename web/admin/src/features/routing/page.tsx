/** The Routing tab: on-call rotation, time off, escalation, calls, groups, auto-assignment, and the routing preview. */
import { useSuspenseQueries } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { recipientsQuery } from "../notifications/queries.ts";
import { routingQuery } from "../on-call/queries.ts";
import { Schedule } from "../on-call/schedule.tsx";
import { AutoAssignmentSection } from "./auto-assignment.tsx";
import { EscalationSection } from "./escalation.tsx";
import { useRoutingForm } from "./form.tsx";
import { GroupsSection } from "./groups.tsx";
import { IncomingCallsSection } from "./incoming-calls.tsx";
import styles from "./page.module.css";
import { RoutingPreview } from "./preview.tsx";
import { RotationSection } from "./rotation-section.tsx";

export function RoutingTab() {
  const [{ data: stored }, { data: recipients }] = useSuspenseQueries({
    queries: [routingQuery, recipientsQuery],
  });
  const readOnly = useMe().role !== "admin";
  const { sectionProps, isDirty, submit, saveBar } = useRoutingForm(stored, recipients, readOnly);
  return (
    <>
      <form className={styles.form} noValidate onSubmit={submit}>
        <RotationSection {...sectionProps} />
        <Schedule />
        <EscalationSection {...sectionProps} />
        <IncomingCallsSection {...sectionProps} />
        <div className={styles.advanced}>
          <GroupsSection {...sectionProps} />
          <AutoAssignmentSection {...sectionProps} />
        </div>
        {saveBar}
      </form>
      <RoutingPreview {...sectionProps} isDirty={isDirty} />
    </>
  );
}
