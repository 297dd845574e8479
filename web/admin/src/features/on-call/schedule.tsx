/** The next six weeks of shifts, and scheduled time off. */

import { DAY_MS } from "@deskbell/core/time/calendar.ts";
import { useRef, useState } from "react";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import styles from "./on-call.module.css";
import { onCallQuery } from "./queries.ts";
import { ScheduleFallback } from "./schedule-fallback.tsx";
import { ShiftRow } from "./shift-row.tsx";
import { type Group, hasStarted, remainingShifts, type TimeOff } from "./shifts.ts";
import { describeRotation, describeTimeOffRemoval, SHIFT_TOAST_MS } from "./strings.ts";
import TimeOffDialog from "./time-off-dialog.tsx";
import { type OnCallSchedule, useAddTimeOff, useRemoveTimeOff, useSchedule } from "./use-schedule.ts";

const HORIZON_MS = 42 * DAY_MS;
const COLLAPSED_DAYS = 7;

export function Schedule() {
  const [isDialogOpen, setDialogOpen] = useState(false);
  return (
    <>
      <ScheduleDetails onAddTimeOff={() => setDialogOpen(true)} />
      {isDialogOpen && <TimeOffDialog onClose={() => setDialogOpen(false)} />}
    </>
  );
}

export function ScheduleDetails({ onAddTimeOff }: { onAddTimeOff: () => void }) {
  const { schedule, error } = useSchedule();
  if (!schedule) {
    return <ScheduleFallback error={error} />;
  }
  return (
    <div>
      {schedule.groups.map((group) => (
        <RotationSection key={group.id} group={group} schedule={schedule} />
      ))}
      <TimeOffSection schedule={schedule} onAddTimeOff={onAddTimeOff} />
    </div>
  );
}

function RotationSection({ group, schedule }: { group: Group; schedule: OnCallSchedule }) {
  const { now, groups } = schedule;
  const [showsAll, setShowsAll] = useState(false);

  const shifts = remainingShifts(schedule.shifts, group, now).filter(
    ({ from }) => Date.parse(from) < now + HORIZON_MS,
  );
  if (!group.turns || shifts.length === 0) {
    return null;
  }

  const isLong = group.turns.every === "day" && shifts.length > COLLAPSED_DAYS;

  return (
    <Section
      title={groups.length > 1 ? `On call: ${group.name}` : "On call"}
      text={describeRotation(group, schedule)}
    >
      <ul className={`lines ${styles.shifts}`}>
        {(isLong && !showsAll ? shifts.slice(0, COLLAPSED_DAYS) : shifts).map((shift) => (
          <ShiftRow key={shift.until} shift={shift} schedule={schedule} />
        ))}
      </ul>
      {isLong && (
        <Button className={styles.more} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? "Show one week" : "Show six weeks"}
        </Button>
      )}
    </Section>
  );
}

function TimeOffSection({ schedule, onAddTimeOff }: { schedule: OnCallSchedule; onAddTimeOff: () => void }) {
  const { clock, now } = schedule;
  const absences = schedule.absences.filter(({ until }) => Date.parse(until) > now);
  const button = useRef<HTMLButtonElement>(null);
  const removing = useRemoveTimeOff(schedule);
  const adding = useAddTimeOff();

  const remove = async (timeOff: TimeOff) => {
    const { recipient, instead, from, until } = timeOff;
    await removing.mutateAsync([timeOff]);
    button.current?.focus();

    const run = () =>
      void adding
        .mutateAsync({ recipient_id: recipient.id, instead_id: instead?.id ?? null, from, until })
        .catch((error) => toastError("Couldn't restore time off", error));
    const { data, error } = queryClient.getQueryState(onCallQuery.queryKey) ?? {};
    const text = data && !error ? describeTimeOffRemoval(timeOff, schedule, data.shifts) : "";
    toast({
      title: `Time off removed for ${recipient.name}`,
      text,
      timeoutMs: SHIFT_TOAST_MS,
      action: { label: "Undo", run },
    });
  };

  return (
    <Section
      title="Time off"
      text={absences.length === 0 && "No time off scheduled."}
      actions={
        <Button ref={button} variant="quiet" onClick={onAddTimeOff}>
          Add time off
        </Button>
      }
    >
      {absences.length > 0 && (
        <ul className="lines">
          {absences.map((timeOff) => {
            const { id, recipient, instead, from, until } = timeOff;
            const isNow = hasStarted(timeOff, schedule);
            const span = isNow
              ? `Until ${clock.formatDateTime(until)}`
              : `${clock.formatDateTime(from)} – ${clock.formatDateTime(until)}`;
            return (
              <li key={id} className="flush">
                <span className={styles.text}>
                  <bdi className={styles.name}>{recipient.name}</bdi>
                  {instead && <small> (covered by {instead.name})</small>}
                  <small className={styles.below}>{span}</small>
                </span>
                <Button
                  variant="quiet"
                  busy={removing.isPending}
                  onClick={() =>
                    remove(timeOff).catch((error) => toastError("Couldn't remove time off", error))
                  }
                >
                  {isNow ? "End time off" : "Remove"}
                  <span className="unseen">{` (${recipient.name}, ${span})`}</span>
                </Button>
              </li>
            );
          })}
        </ul>
      )}
    </Section>
  );
}
