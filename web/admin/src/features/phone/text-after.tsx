/** Sets the delay between a push notification and its backup text. */
import { SelectField } from "../../ui/field.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { duration } from "../notifications/words.ts";
import { type Own, useEditAlerts } from "./data.ts";
import { Step } from "./step.tsx";
import styles from "./steps.module.css";

const TITLE = "Backup text";
const CHOICES_S = [0, 30, 60, 120, 300];

const after = (seconds: number) => (seconds === 0 ? "Immediately" : `After ${duration(seconds)}`);

interface Props {
  own: Own | null | undefined;
  isHeard: boolean;
  /** Whether the test step is open. */
  isTested: boolean;
}

export function TextAfter({ own, isHeard, isTested }: Props) {
  const edit = useEditAlerts();
  if (!own || (!isHeard && own.text_after_s === 0 && edit.isIdle))
    return (
      <Step title={TITLE} standing="ahead">
        {own && isTested && (
          <p className={styles.soft}>
            We'll send texts without a delay until you confirm you heard the test.
          </p>
        )}
      </Step>
    );
  const choose = (text_after_s: number) =>
    edit.mutate(
      { text_after_s },
      {
        onSuccess: () => toast({ title: "Saved" }),
        onError: (error) => toastError("Couldn't save", error),
      },
    );
  return (
    <Step title={TITLE} standing="done">
      <div className={styles.narrow}>
        <SelectField
          label="Text me if I haven't opened the chat"
          hint="Texts about urgent chats are always sent immediately."
          value={(edit.isPending ? edit.variables.text_after_s : null) ?? own.text_after_s}
          onChange={({ target }) => choose(Number(target.value))}
        >
          {[...new Set([...CHOICES_S, own.text_after_s])].map((seconds) => (
            <option key={seconds} value={seconds}>
              {after(seconds)}
            </option>
          ))}
        </SelectField>
      </div>
    </Step>
  );
}
