/** Adds a holiday of one or more days. */
import { type FormEvent, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { showFault } from "../../ui/faults.ts";
import { TextField } from "../../ui/field.tsx";
import { type Stretch, withStretch } from "./holidays.ts";
import styles from "./page.module.css";

interface Props {
  dates: readonly string[];
  today: string;
  onAdd: (dates: string[]) => void;
  onClose: () => void;
}

export function HolidayForm({ dates, today, onAdd, onClose }: Props) {
  const [{ first, last }, setStretch] = useState<Stretch>({ first: "", last: "" });
  const [wrong, setWrong] = useState<Partial<Stretch>>({});
  const set = (stretch: Stretch) => {
    setStretch(stretch);
    setWrong({});
  };
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React events bubble through portals, so this would also submit the page's form.
    event.stopPropagation();
    const added = withStretch(dates, { first, last: last || first }, today);
    if ("wrong" in added) {
      setWrong(added.wrong);
      return showFault(event.currentTarget);
    }
    onAdd(added.dates);
    onClose();
  };
  return (
    <form className={styles.fields} onSubmit={submit} noValidate>
      <TextField
        label="Start date"
        type="date"
        min={today}
        value={first}
        error={wrong.first}
        onChange={({ target }) => set({ first: target.value, last })}
      />
      <TextField
        label="End date"
        hint="Leave blank for a single day."
        type="date"
        min={first || today}
        value={last}
        error={wrong.last}
        onChange={({ target }) => set({ first, last: target.value })}
      />
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit">
          Add
        </Button>
      </DialogActions>
    </form>
  );
}
