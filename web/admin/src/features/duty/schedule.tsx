/** The next six weeks of shifts, and scheduled time off. */
import { useRef, useState } from "react";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import AwayDialog from "./away-dialog.tsx";
import { DAY_MS } from "./clock.ts";
import { dutyQuery } from "./data.ts";
import styles from "./duty.module.css";
import { ShiftLine } from "./shift-line.tsx";
import { type Absence, type Group, hasBegun, shiftsOf } from "./shifts.ts";
import { Unread } from "./unread.tsx";
import { type Known, useAddAbsence, useDuty, useRemoveAbsences } from "./use-duty.ts";
import { afterRemoval, READ_MS } from "./words.ts";

const SHOWN_MS = 42 * DAY_MS;
const DAYS_AT_FIRST = 7;

export function Schedule() {
  const [isAsked, ask] = useState(false);
  return (
    <>
      <Weeks onAway={() => ask(true)} />
      {isAsked && <AwayDialog onClose={() => ask(false)} />}
    </>
  );
}

export function Weeks({ onAway }: { onAway: () => void }) {
  const { known, error } = useDuty();
  if (!known) return <Unread error={error} />;
  return (
    <div>
      {known.groups.map((group) => (
        <Turns key={group.id} group={group} known={known} />
      ))}
      <Absences known={known} onAway={onAway} />
    </div>
  );
}

function Turns({ group, known }: { group: Group; known: Known }) {
  const { clock, now, groups } = known;
  const [showsAll, setShowsAll] = useState(false);
  const shifts = shiftsOf(known.shifts, group, now).filter(({ from }) => Date.parse(from) < now + SHOWN_MS);
  if (!group.turns || shifts.length === 0) return null;
  const { every, since, at } = group.turns;
  const first = clock.instant(`${since}T${at}`);
  const isLong = every === "day" && shifts.length > DAYS_AT_FIRST;
  return (
    <Section
      title={groups.length > 1 ? `On call: ${group.name}` : "On call"}
      text={`Shifts change every ${every === "day" ? "day" : clock.weekday(first)} at ${clock.time(first)}${clock.where(now)}.`}
    >
      <ul className={`lines ${styles.shifts}`}>
        {(isLong && !showsAll ? shifts.slice(0, DAYS_AT_FIRST) : shifts).map((shift) => (
          <ShiftLine key={shift.until} shift={shift} known={known} />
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

function Absences({ known, onAway }: { known: Known; onAway: () => void }) {
  const { clock, now } = known;
  const absences = known.absences.filter(({ until }) => Date.parse(until) > now);
  const button = useRef<HTMLButtonElement>(null);
  const [removing, adding] = [useRemoveAbsences(known), useAddAbsence()];
  const remove = async (absence: Absence) => {
    const { recipient, instead, from, until } = absence;
    await removing.mutateAsync([absence]);
    button.current?.focus();
    const run = () =>
      void adding
        .mutateAsync({ recipient_id: recipient.id, instead_id: instead?.id ?? null, from, until })
        .catch((error) => toastError("Couldn't restore time off", error));
    const { data, error } = queries.getQueryState(dutyQuery.queryKey) ?? {};
    const text = data && !error ? afterRemoval(absence, known, data.shifts) : "";
    toast({
      title: `Time off removed for ${recipient.name}`,
      text,
      timeoutMs: READ_MS,
      action: { label: "Undo", run },
    });
  };
  return (
    <Section
      title="Time off"
      text={absences.length === 0 && "No time off scheduled."}
      actions={
        <Button ref={button} look="quiet" onClick={onAway}>
          Add time off
        </Button>
      }
    >
      {absences.length > 0 && (
        <ul className="lines">
          {absences.map((absence) => {
            const { id, recipient, instead, from, until } = absence;
            const isNow = hasBegun(absence, known);
            const span = `${isNow ? "Until" : `${clock.exactly(from)} –`} ${clock.exactly(until)}`;
            return (
              <li key={id} className="flush">
                <span className={styles.words}>
                  <bdi className={styles.name}>{recipient.name}</bdi>
                  {instead && <small> (covered by {instead.name})</small>}
                  <small className={styles.below}>{span}</small>
                </span>
                <Button
                  look="quiet"
                  busy={removing.isPending}
                  onClick={() =>
                    remove(absence).catch((error) => toastError("Couldn't remove time off", error))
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
