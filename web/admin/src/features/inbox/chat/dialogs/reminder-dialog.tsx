/** Sets a follow-up reminder for later today, tomorrow, or any date. */

import { DAY_MS, inHours, toDateInputValue, tomorrowMorning } from "@deskbell/core/time/calendar.ts";
import { formatTime } from "@deskbell/core/time/format.ts";
import { useState } from "react";
import { Button } from "../../../../ui/button.tsx";
import { Dialog, FormActions } from "../../../../ui/dialog.tsx";
import { TextField } from "../../../../ui/field.tsx";
import { useForm, validateRequired } from "../../../../ui/form.ts";
import { useFollowUp } from "../../use-follow-up.ts";
import styles from "../details/customer-details.module.css";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function ReminderDialog({ conversation, onClose }: ChatDialogProps) {
  const { set } = useFollowUp(conversation.id);
  const [date, setDate] = useState(() => toDateInputValue(Date.now() + 7 * DAY_MS));
  const [time, setTime] = useState("08:00");

  const dueAt = new Date(`${date}T${time || "23:59"}`);
  const errors = {
    date: dueAt.getTime() > Date.now() ? undefined : "Choose a date and time in the future.",
    time: validateRequired(time, "Enter a time."),
  };
  const remind = (at: string) => {
    set(at);
    onClose();
  };
  const { form, field } = useForm(errors, null, () => remind(dueAt.toISOString()));

  return (
    <Dialog open onClose={onClose} title="Remind me">
      <form className={styles.form} {...form}>
        <div className={styles.presets}>
          <Button icon="clock" onClick={() => remind(inHours(1))}>
            In an hour
          </Button>
          <Button icon="sun" onClick={() => remind(tomorrowMorning())}>
            Tomorrow at {formatTime(tomorrowMorning())}
          </Button>
        </div>
        <TextField
          label="Or choose a date"
          type="date"
          min={toDateInputValue(Date.now())}
          {...field("date", date, setDate)}
        />
        <TextField label="Time" type="time" {...field("time", time, setTime)} />
        <FormActions submitLabel="Set reminder" onCancel={onClose} />
      </form>
    </Dialog>
  );
}
