/** Shows the shifts affected by new time off and offers a swap. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useEffect, useRef } from "react";
import { Button } from "../../ui/button.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { DAY_MS } from "./clock.ts";
import styles from "./duty.module.css";
import { ShiftLine } from "./shift-line.tsx";
import { inReturn, type Shift } from "./shifts.ts";
import { type Known, useAddAbsence } from "./use-duty.ts";

type Added = Schemas["AbsenceAdded"];

export function Entered({ known, added, onClose }: { known: Known; added: Added; onClose: () => void }) {
  const { own, clock, groups, now } = known;
  const { recipient, instead, until } = added.absence;
  const swap = useAddAbsence();
  const offered = swap.data ? undefined : inReturn(added, known, now);
  const changed = [...added.shifts, ...(swap.data?.shifts ?? [])];
  // The clicked button has unmounted, so focus the summary for screen readers.
  const said = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: again after the swap
  useEffect(() => said.current?.focus(), [swap.data]);
  const accept = ({ from, until }: Shift) =>
    instead && swap.mutate({ recipient_id: instead.id, instead_id: recipient.id, from, until });
  return (
    <>
      <div ref={said} className={styles.said} tabIndex={-1}>
        <p>
          {recipient.id === own?.id ? "You're" : `${recipient.name} is`} away until {clock.exactly(until)}.{" "}
          {changed.length === 0 ? "No shifts changed." : "Updated shifts:"}
        </p>
        {changed.length > 0 && (
          <ul className={`lines ${styles.shifts}`}>
            {changed.map((shift) => (
              <ShiftLine
                key={shift.group_id + shift.from}
                shift={shift}
                known={known}
                named={groups.length > 1}
              />
            ))}
          </ul>
        )}
        {offered && <p className={styles.name}>{question(added, offered, known)}</p>}
      </div>
      {swap.error && <Notice kind="bad">{swap.error.message}</Notice>}
      <DialogActions>
        <Button look={offered ? "plain" : "primary"} onClick={onClose}>
          {offered ? "Don't swap" : "Done"}
        </Button>
        {offered && (
          <Button look="primary" busy={swap.isPending} onClick={() => accept(offered)}>
            Swap
          </Button>
        )}
      </DialogActions>
    </>
  );
}

function question({ absence }: Added, { from, until }: Shift, { own, clock }: Known): string {
  const who = absence.recipient.id === own?.id ? "you" : absence.recipient.name;
  const whose = absence.instead?.id === own?.id ? "your" : `${absence.instead?.name}'s`;
  const isWeek = Math.round((Date.parse(until) - Date.parse(from)) / DAY_MS) === 7;
  return `In return, will ${who} cover ${whose} ${isWeek ? "week" : "shift"} starting ${clock.day(from)}?`;
}
