/** Shows who's on call for each group with a rotation, starting with the user's groups. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { CoverShiftDialog } from "./cover-shift-dialog.tsx";
import styles from "./on-call.module.css";
import { ScheduleDetails } from "./schedule.tsx";
import {
  findOfficeShift,
  findOnCall,
  type Group,
  type NamedRecipient,
  type OfficeShift,
  type OnCall,
} from "./shifts.ts";
import { describeCoverageGap } from "./strings.ts";
import TimeOffDialog from "./time-off-dialog.tsx";
import { type OnCallSchedule, useSchedule } from "./use-schedule.ts";

export default function OnCallList() {
  const { schedule, error } = useSchedule();
  // Holds a snapshot of the shift to cover, in case shifts change while the dialog is open.
  const [dialog, setDialog] = useState<"weeks" | "away" | OnCall | null>(null);

  if (!schedule) {
    return error && <small className={styles.onCall}>Couldn't load the on-call schedule.</small>;
  }

  const { groups, shifts, ownRecipient, now } = schedule;
  const isMember = ({ members }: Group) => Number(members.includes(ownRecipient?.id ?? ""));
  const close = () => setDialog(null);

  return (
    <>
      <ul className={`plain-list ${styles.onCallList}`} aria-label="On call">
        {groups
          .toSorted((a, b) => isMember(b) - isMember(a))
          .map((group) => {
            const onCall = findOnCall(shifts, group, now);
            if (!onCall) {
              return null;
            }

            const isMine = ownRecipient !== undefined && onCall.shift.recipient?.id === ownRecipient.id;
            const office = findOfficeShift(schedule.office, group, now);
            const isInOffice = office?.recipients.some(({ id }) => id === ownRecipient?.id) ?? false;
            const hasDuty = isMine || isInOffice;
            const coverLabel = office ? "Cover after hours" : "Cover shift";
            return (
              <li key={group.id} className={`${styles.onCall} flush`}>
                <button
                  type="button"
                  className={styles.person}
                  title="On-call schedule"
                  aria-haspopup="dialog"
                  onClick={() => setDialog("weeks")}
                >
                  {groups.length > 1 && <bdi>{group.name}: </bdi>}
                  {office ? (
                    <OfficeLabel office={office} group={group} schedule={schedule} />
                  ) : (
                    <OnCallLabel onCall={onCall} isMine={isMine} schedule={schedule} />
                  )}
                </button>
                <Button variant="quiet" onClick={() => setDialog(hasDuty ? "away" : onCall)}>
                  {hasDuty ? "Add time off" : coverLabel}
                  {groups.length > 1 && <span className="unseen"> ({group.name})</span>}
                </Button>
              </li>
            );
          })}
      </ul>
      {dialog === "weeks" && (
        <Dialog open onClose={close} title="On-call schedule">
          <ScheduleDetails onAddTimeOff={() => setDialog("away")} />
        </Dialog>
      )}
      {dialog === "away" && <TimeOffDialog onClose={close} />}
      {dialog && typeof dialog === "object" && (
        <CoverShiftDialog onCall={dialog} schedule={schedule} onClose={close} />
      )}
    </>
  );
}

function OnCallLabel({
  onCall,
  isMine,
  schedule,
}: {
  onCall: OnCall;
  isMine: boolean;
  schedule: OnCallSchedule;
}) {
  const { clock, now } = schedule;
  const { recipient } = onCall.shift;
  const gap = describeCoverageGap(onCall.shift, schedule);
  const until = onCall.until ? ` until ${clock.formatUpcoming(onCall.until, now)}` : "";

  return (
    <>
      <bdi className={styles.name}>{isMine ? "You" : (recipient?.name ?? "No one")}</bdi>
      {` ${isMine ? "are" : "is"} on call${until}${gap ? ` (${gap})` : ""}`}
    </>
  );
}

function OfficeLabel({
  office,
  group,
  schedule,
}: {
  office: OfficeShift;
  group: Group;
  schedule: OnCallSchedule;
}) {
  const { clock, now, shifts, ownRecipient } = schedule;
  const nameOf = ({ id, name }: NamedRecipient) => (id === ownRecipient?.id ? "you" : name);
  const names = new Intl.ListFormat("en-US").format(office.recipients.map(nameOf));

  const { until } = office;
  const nextShift = until ? findOnCall(shifts, group, Date.parse(until))?.shift : undefined;
  const next = nextShift?.recipient;
  const gap = nextShift && describeCoverageGap(nextShift, schedule);

  return (
    <>
      Chats go to <bdi className={styles.name}>{names}</bdi>
      {until && ` until ${clock.formatUpcoming(until, now)}`}
      {nextShift && (
        <>
          , then to <bdi>{next ? nameOf(next) : "no one"}</bdi>
          {gap && ` (${gap})`}
        </>
      )}
    </>
  );
}
