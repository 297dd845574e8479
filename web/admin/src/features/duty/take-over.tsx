/** Covers a shift by adding time off for the on-call person, with the current user as substitute. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { toast } from "../../ui/toast.tsx";
import { DAY_MS } from "./clock.ts";
import styles from "./duty.module.css";
import { hasBegun, type Named, type OnDuty } from "./shifts.ts";
import { Unlinked } from "./unlinked.tsx";
import { type Known, useAddAbsence, useRemoveAbsences } from "./use-duty.ts";
import { READ_MS, takenOver } from "./words.ts";

interface Props {
  duty: OnDuty;
  known: Known;
  onClose: () => void;
}

export function TakeOver(props: Props) {
  const { duty, known, onClose } = props;
  const { recipient, in_place_of } = duty.shift;
  const [own, from] = [known.own, recipient ?? in_place_of];
  return (
    <Dialog open onOpenChange={onClose} title="Cover shift">
      {!own && <Unlinked onLeave={onClose} />}
      {own && own.id === in_place_of?.id && <ComeBack {...props} />}
      {own && own.id !== in_place_of?.id && from && <Until {...props} own={own} from={from} />}
    </Dialog>
  );
}

function Until({ duty, known, onClose, own, from }: Props & { own: Named; from: Named }) {
  const { clock, now } = known;
  // If everyone is away, a substitute covers only one person's shift.
  const end = duty.shift.recipient ? duty.until : duty.shift.until;
  const [wall, setWall] = useState(clock.wall(end ?? now + DAY_MS));
  const add = useAddAbsence();
  // The input drops seconds, so use the exact end time to avoid leaving a tiny shift.
  const until = end && wall === clock.wall(end) ? Date.parse(end) : clock.instant(wall);
  const fault = () => {
    if (!(until > now)) return "Choose a time in the future.";
    if (end && until > Date.parse(end))
      return `This shift ends ${clock.exactly(end)}. Choose that time or earlier.`;
    return undefined;
  };
  const onSuccess = ({ shifts }: Schemas["AbsenceAdded"]) => {
    const words = takenOver(
      shifts.filter(({ group_id }) => group_id === duty.shift.group_id),
      known,
    );
    toast({ ...words, ...(words.text && { timeoutMs: READ_MS }) });
    onClose();
  };
  const { form, errorOf, trouble } = useForm({ until: fault() }, add.error, () =>
    add.mutate(
      { recipient_id: from.id, instead_id: own.id, until: new Date(until).toISOString() },
      { onSuccess },
    ),
  );
  return (
    <form {...form} className={styles.fields}>
      <TextField
        label={`Until${clock.where(now)}`}
        hint={duty.shift.recipient && `${from.name} will be marked as away until then.`}
        type="datetime-local"
        value={wall}
        error={errorOf("until")}
        onChange={({ target }) => setWall(target.value)}
      />
      {trouble && <Notice kind="bad">{trouble}</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={add.isPending}>
          Cover shift
        </Button>
      </DialogActions>
    </form>
  );
}

/** Users reclaim their own shift by ending their time off, without marking anyone else away. */
function ComeBack({ known, onClose }: Props) {
  const { absences, own } = known;
  const remove = useRemoveAbsences(known);
  const begun = absences.filter((one) => one.recipient.id === own?.id && hasBegun(one, known));
  return (
    <>
      <p>This is your shift, but you're on time off.</p>
      {remove.error && <Notice kind="bad">{remove.error.message}</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button
          look="primary"
          busy={remove.isPending}
          onClick={() => remove.mutate(begun, { onSuccess: onClose })}
        >
          End time off
        </Button>
      </DialogActions>
    </>
  );
}
