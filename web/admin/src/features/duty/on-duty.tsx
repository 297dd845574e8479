/** Shows who's on call for each group with a rotation, starting with the user's groups. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import AwayDialog from "./away-dialog.tsx";
import styles from "./duty.module.css";
import { Weeks } from "./schedule.tsx";
import { type Group, type OnDuty, onDuty } from "./shifts.ts";
import { TakeOver } from "./take-over.tsx";
import { type Known, useDuty } from "./use-duty.ts";
import { gapIn } from "./words.ts";

export default function OnDutyLines() {
  const { known, error } = useDuty();
  // Holds a snapshot of the shift to cover, in case shifts change while the dialog is open.
  const [asked, ask] = useState<"weeks" | "away" | OnDuty | null>(null);
  if (!known) return error && <small className={styles.now}>Couldn't load the on-call schedule.</small>;
  const { groups, shifts, own, now } = known;
  const isOwn = ({ members }: Group) => Number(members.includes(own?.id ?? ""));
  const close = () => ask(null);
  return (
    <>
      <ul className={styles.nows} aria-label="On call">
        {groups
          .toSorted((one, other) => isOwn(other) - isOwn(one))
          .map((group) => {
            const duty = onDuty(shifts, group, now);
            if (!duty) return null;
            const isMine = own !== undefined && duty.shift.recipient?.id === own.id;
            return (
              <li key={group.id} className={`${styles.now} flush`}>
                <button
                  type="button"
                  className={styles.who}
                  title="On-call schedule"
                  aria-haspopup="dialog"
                  onClick={() => ask("weeks")}
                >
                  {groups.length > 1 && <bdi>{group.name}: </bdi>}
                  <Words duty={duty} isMine={isMine} known={known} />
                </button>
                <Button look="quiet" onClick={() => ask(isMine ? "away" : duty)}>
                  {isMine ? "Add time off" : "Cover shift"}
                  {groups.length > 1 && <span className="unseen"> ({group.name})</span>}
                </Button>
              </li>
            );
          })}
      </ul>
      {asked === "weeks" && (
        <Dialog open onOpenChange={close} title="On-call schedule">
          <Weeks onAway={() => ask("away")} />
        </Dialog>
      )}
      {asked === "away" && <AwayDialog onClose={close} />}
      {asked && typeof asked === "object" && <TakeOver duty={asked} known={known} onClose={close} />}
    </>
  );
}

function Words({ duty, isMine, known }: { duty: OnDuty; isMine: boolean; known: Known }) {
  const { clock, now } = known;
  const { recipient } = duty.shift;
  const gap = gapIn(duty.shift, known);
  const until = duty.until ? ` until ${clock.coming(duty.until, now)}${clock.where(now)}` : "";
  return (
    <>
      <bdi className={styles.name}>{isMine ? "You" : (recipient?.name ?? "No one")}</bdi>
      {` ${isMine ? "are" : "is"} on call${until}${gap ? ` (${gap})` : ""}`}
    </>
  );
}
