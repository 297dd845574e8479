/** Sets the delay between a push notification and its backup text. */
import { SelectField } from "../../ui/field.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { formatDuration } from "../notifications/strings.ts";
import { type OwnRecipient, useEditPushSettings } from "./queries.ts";
import { SetupStep } from "./setup-step.tsx";
import styles from "./setup-steps.module.css";

const TITLE = "Backup text";
const CHOICES_S = [0, 30, 60, 120, 300];

const delayLabel = (seconds: number) => (seconds === 0 ? "Immediately" : `After ${formatDuration(seconds)}`);

interface Props {
  recipient: OwnRecipient | null | undefined;
  isHeard: boolean;
  /** Whether the test step is open. */
  isTesting: boolean;
}

export function BackupTextStep({ recipient, isHeard, isTesting }: Props) {
  const edit = useEditPushSettings();
  if (!recipient || (!isHeard && recipient.text_after_s === 0 && edit.isIdle)) {
    return (
      <SetupStep title={TITLE} state="ahead">
        {recipient && isTesting && (
          <p className={styles.soft}>
            We'll send texts without a delay until you confirm you heard the test.
          </p>
        )}
      </SetupStep>
    );
  }

  const setDelay = (text_after_s: number) =>
    edit.mutate(
      { text_after_s },
      {
        onSuccess: () => toast({ title: "Saved" }),
        onError: (error) => toastError("Couldn't save", error),
      },
    );

  return (
    <SetupStep title={TITLE} state="done">
      <div className={styles.narrow}>
        <SelectField
          label="Text me if I haven't opened the chat"
          hint="Texts about urgent chats are always sent immediately."
          value={(edit.isPending ? edit.variables.text_after_s : null) ?? recipient.text_after_s}
          onChange={({ target }) => setDelay(Number(target.value))}
        >
          {[...new Set([...CHOICES_S, recipient.text_after_s])].map((seconds) => (
            <option key={seconds} value={seconds}>
              {delayLabel(seconds)}
            </option>
          ))}
        </SelectField>
      </div>
    </SetupStep>
  );
}
