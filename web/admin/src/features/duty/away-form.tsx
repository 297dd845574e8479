/** Collects the teammate, dates, and substitute for time off. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { SelectField, TextField } from "../../ui/field.tsx";
import { needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { dateAfter } from "../business/holidays.ts";
import styles from "./duty.module.css";
import { edgesOf, isAway, type Named } from "./shifts.ts";
import { Unlinked } from "./unlinked.tsx";
import { type Known, useAddAbsence } from "./use-duty.ts";

interface Props {
  known: Known;
  onAdded: (added: Schemas["AbsenceAdded"]) => void;
  onClose: () => void;
}

export function AwayForm({ known, onAdded, onClose }: Props) {
  const { people, own, groups, shifts, absences, clock, now } = known;
  const today = clock.wall(now).slice(0, 10);
  const [draft, setDraft] = useState({ who: own?.id ?? "", first: today, last: "", instead: "" });
  const { who, first } = draft;
  const [last, instead] = [draft.last || first, draft.instead === who ? "" : draft.instead];
  const edges = (day: string) => edgesOf(day, who, groups, clock);
  const [{ from }, { until }] = [edges(first), edges(last)];
  // Allow yesterday while its overnight shift is still running, in case someone gets sick at night.
  const earliest = now < edges(today).from ? dateAfter(today, -1) : today;
  const add = useAddAbsence();
  const faults = {
    recipient_id: needed(who, "Choose a teammate."),
    from: Number.isNaN(from) ? "Choose a date." : undefined,
    until: lastDayFault(first, last, earliest, until),
  };
  const span = () => ({ from: new Date(from).toISOString(), until: new Date(until).toISOString() });
  const { form, errorOf, trouble } = useForm(faults, add.error, () => {
    add.mutate({ recipient_id: who, instead_id: instead || null, ...span() }, { onSuccess: onAdded });
  });
  const field = (name: keyof typeof draft) => ({
    value: draft[name],
    onChange: ({ target }: { target: { value: string } }) => setDraft({ ...draft, [name]: target.value }),
  });
  const option = ({ id, name }: Named, mark = "") => (
    <option key={id} value={id}>
      {(id === own?.id ? `${name} (you)` : name) + mark}
    </option>
  );
  const isAwayToo = (id: string) =>
    !faults.from &&
    !faults.until &&
    isAway(
      id,
      span(),
      absences.filter((one) => Date.parse(one.until) > now),
    );
  const begins = !faults.from && `Starts ${from > now ? clock.exactly(from) + clock.where(now) : "now"}.`;
  const back = faults.until ? "" : `Ends ${clock.exactly(until)}${clock.where(now)}. `;
  if (people.length === 0) return <Unlinked onLeave={onClose} />;
  return (
    <form {...form} className={styles.fields}>
      {!own && <Unlinked onLeave={onClose} />}
      <SelectField label="Teammate" error={errorOf("recipient_id")} {...field("who")}>
        {!own && <option value="">Choose…</option>}
        {people.map((person) => option(person))}
      </SelectField>
      <TextField
        label="First day"
        hint={begins}
        type="date"
        min={earliest}
        error={errorOf("from")}
        {...field("first")}
      />
      <TextField
        label="Last day"
        hint={back + (draft.last ? "" : "Leave blank for a single day.")}
        type="date"
        min={first}
        error={errorOf("until")}
        {...field("last")}
      />
      {shifts.length > 0 && (
        <SelectField
          label="Covered by"
          hint={
            isAwayToo(instead) &&
            "This person has overlapping time off. While they're away, their backup or the next person in the rotation will cover."
          }
          {...field("instead")}
          value={instead}
        >
          <option value="">Next in rotation</option>
          {people
            .filter(({ id }) => id !== who)
            .map((person) => option(person, isAwayToo(person.id) ? " (also away)" : ""))}
        </SelectField>
      )}
      <small>
        {groups.length > 0
          ? "People on time off aren't notified about chats unless no one else is available."
          : "People on time off are still notified about urgent chats. Other notifications go to teammates, or wait if the time off ends within a day."}
      </small>
      {trouble && <Notice kind="bad">{trouble}</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={add.isPending}>
          Save
        </Button>
      </DialogActions>
    </form>
  );
}

function lastDayFault(first: string, last: string, earliest: string, until: number): string | undefined {
  if (Number.isNaN(until)) return "Choose a date.";
  if (last < first) return "Choose a date after the first day, or leave this blank.";
  return last < earliest ? "This date is in the past. Check the year." : undefined;
}
