/** A shift in a list: "Dec 28 – Jan 4, Ben (covering for Ana)". */
import styles from "./on-call.module.css";
import type { Shift } from "./shifts.ts";
import { describeCoverageGap, formatShiftRange } from "./strings.ts";
import type { OnCallSchedule } from "./use-schedule.ts";

interface Props {
  shift: Shift;
  schedule: OnCallSchedule;
  showGroup?: boolean;
}

export function ShiftRow({ shift, schedule, showGroup = false }: Props) {
  const { recipient, in_place_of, group_id } = shift;
  const group = schedule.groups.find(({ id }) => id === group_id);
  const notes = [
    recipient && in_place_of && `covering for ${in_place_of.name}`,
    describeCoverageGap(shift, schedule),
  ].filter(Boolean);

  return (
    <li>
      <span className={styles.span}>{formatShiftRange(shift, schedule)}</span>{" "}
      <span className={styles.text}>
        {showGroup && <bdi>{group?.name}: </bdi>}
        <bdi className={styles.name}>{recipient?.name ?? "No one"}</bdi>
        {notes.length > 0 && <small> ({notes.join("; ")})</small>}
      </span>
    </li>
  );
}
