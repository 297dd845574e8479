/** A shift in a list: "Dec 28 – Jan 4, Ben (covering for Ana)". */
import styles from "./duty.module.css";
import type { Shift } from "./shifts.ts";
import type { Known } from "./use-duty.ts";
import { gapIn, spanOf } from "./words.ts";

interface Props {
  shift: Shift;
  known: Known;
  named?: boolean;
}

export function ShiftLine({ shift, known, named = false }: Props) {
  const { recipient, in_place_of, group_id } = shift;
  const group = known.groups.find(({ id }) => id === group_id);
  const notes = [recipient && in_place_of && `covering for ${in_place_of.name}`, gapIn(shift, known)].filter(
    Boolean,
  );
  return (
    <li>
      <span className={styles.span}>{spanOf(shift, known)}</span>{" "}
      <span className={styles.words}>
        {named && <bdi>{group?.name}: </bdi>}
        <bdi className={styles.name}>{recipient?.name ?? "No one"}</bdi>
        {notes.length > 0 && <small> ({notes.join("; ")})</small>}
      </span>
    </li>
  );
}
