/** Adds a holiday of one or more days. */

import { type FormEvent, useState } from "react";
import { FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { reportIncompleteField } from "../../ui/form.ts";
import { addRange, type DateRange } from "./holidays.ts";

interface Props {
  dates: readonly string[];
  today: string;
  onAdd: (dates: string[]) => void;
  onClose: () => void;
}

export function HolidayForm({ dates, today, onAdd, onClose }: Props) {
  const [{ first, last }, setRange] = useState<DateRange>({ first: "", last: "" });
  const [errors, setErrors] = useState<Partial<DateRange>>({});

  const set = (range: DateRange) => {
    setRange(range);
    setErrors({});
  };

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    // React events bubble through portals, so this would also submit the page's form.
    event.stopPropagation();

    const result = addRange(dates, { first, last: last || first }, today);
    if ("errors" in result) {
      setErrors(result.errors);
      return focusFirstInvalid(event.currentTarget);
    }

    if (reportIncompleteField(event.currentTarget)) {
      return;
    }

    onAdd(result.dates);
    onClose();
  };

  return (
    <form className="stack" onSubmit={submit} noValidate>
      <TextField
        label="Start date"
        type="date"
        min={today}
        value={first}
        error={errors.first}
        onChange={({ target }) => set({ first: target.value, last })}
      />
      <TextField
        label="End date"
        hint="Leave blank for a single day."
        type="date"
        min={first || today}
        value={last}
        error={errors.last}
        onChange={({ target }) => set({ first, last: target.value })}
      />
      <FormActions submitLabel="Add" onCancel={onClose} />
    </form>
  );
}
