/** A shift in a list: "28 Dec – 4 Jan, Ben (for Ana, away)". */
import { DAY_MS } from "./clock.ts";
import styles from "./duty.module.css";
import { type Group, hasBegun, type Shift } from "./shifts.ts";
import type { Known } from "./use-duty.ts";

interface Props {
  shift: Shift;
  known: Known;
  /** With the name of its group. */
  named?: boolean;
}

export function ShiftLine({ shift, known, named = false }: Props) {
  const { recipient, in_place_of, group_id } = shift;
  const group = known.groups.find(({ id }) => id === group_id);
  return (
    <li>
      <span className={styles.span}>{span(shift, group?.turns, known)}</span>{" "}
      <span className={styles.words}>
        {named && <bdi>{group?.name}: </bdi>}
        <bdi className={styles.name}>{recipient?.name ?? "Nobody"}</bdi>
        {in_place_of && <small> ({recipient ? `for ${in_place_of.name}, away` : "all are away"})</small>}
      </span>
    </li>
  );
}

/** The time of day stands only where it is not that at which turns change. */
function span(shift: Shift, turns: Group["turns"], known: Known): string {
  const { clock, shifts } = known;
  const { from, until } = shift;
  const isDaily = turns?.every === "day";
  const isUsual = (at: string) => clock.wall(at).endsWith(`T${turns?.at}`);
  const edge = (at: string) =>
    `${isDaily ? `${clock.weekday(at, "short")} ` : ""}${clock.day(at)}${isUsual(at) ? "" : `, ${clock.time(at)}`}`;
  const begins = hasBegun(shift, known) ? "Now" : edge(from);
  // The server looks no further.
  if (until === shifts.at(-1)?.until) return begins === "Now" ? "From now on" : `From ${begins}`;
  const isOneDay = isUsual(from) && isUsual(until) && Date.parse(until) - Date.parse(from) < 1.5 * DAY_MS;
  return isDaily && isOneDay && begins !== "Now" ? begins : `${begins} – ${edge(until)}`;
}
