/** Collects the owner's phone number and the emergency phone number. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Me } from "@deskbell/core/api/types.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { type FormEvent, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/checkbox.tsx";
import { clearError } from "../../ui/clear-error.ts";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { useAddRecipient, useEditRecipient } from "../notifications/recipients/mutations.ts";
import { PhoneField } from "../notifications/recipients/phone-field.tsx";
import { useOwnPhone } from "../notifications/recipients/use-own-phone.ts";
import { useTestNotification } from "../notifications/send-test/use-test-notification.ts";
import type { Recipient } from "../notifications/types.ts";
import { useEmergencyPhoneField } from "./emergency-phone-field.tsx";
import styles from "./page.module.css";

interface Props {
  me: Me;
  recipients: readonly Recipient[];
  /** Whether the user came back from the test to correct their number. */
  isChanging: boolean;
  onDone: () => void;
}

export function PhoneStep({ me, recipients, isChanging, onDone }: Props) {
  const own = recipients.find(({ user_id }) => user_id === me.id) ?? recipients[0];
  // Someone who returns to this step is most likely correcting a typo, and the wrong number must not stay.
  const isCorrectingOwn = isChanging || own?.user_id === me.id;
  const [editing, setEditing] = useState(isCorrectingOwn ? own : undefined);
  const [phone, setPhone] = useState(editing ? formatPhone(editing.phone) : "");
  const [submitted, setSubmitted] = useState(false);
  const add = useAddRecipient();
  const edit = useEditRecipient();
  const test = useTestNotification();
  const { setOwn } = useOwnPhone(me.id);
  const emergencyPhone = useEmergencyPhoneField();

  const saving = editing ? edit : add;
  const isAddingAnother = recipients.length > 0 && !editing;

  const startEditing = (recipient: Recipient) => {
    setEditing(recipient);
    setPhone(formatPhone(recipient.phone));
  };

  const submit = async (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    const element = event.currentTarget;

    if (!(await emergencyPhone.save())) {
      return focusFirstInvalid(element);
    }
    if (phone.trim() === "" && isAddingAnother) {
      return onDone();
    }

    setSubmitted(true);
    if (phone.trim() === "") {
      return focusFirstInvalid(element);
    }

    const role = isAddingAnother ? "manager" : "owner";
    // Users don't need to verify their own number, but an unconfirmed teammate hasn't agreed to texts.
    const isUnconfirmedTeammate = editing !== undefined && editing.id !== own?.id && !editing.verified;
    const number = { phone: phone.trim(), verified: !isUnconfirmedTeammate };

    const onSuccess = () => {
      // The last test went to a different number.
      test.dismiss();
      onDone();
    };
    const callbacks = { onSuccess, onError: () => focusFirstInvalid(element) };
    if (editing) {
      edit.mutate({ id: editing.id, change: number }, callbacks);
    } else {
      add.mutate({ name: me.name, role, ...number, ...(!isAddingAnother && { user_id: me.id }) }, callbacks);
    }
  };

  const phoneError = Problem.is(saving.error) ? saving.error.fields.phone : undefined;
  const isPhoneMissing = submitted && phone.trim() === "" && !isAddingAnother;
  const newNumberLabel = isAddingAnother ? "Another number (optional)" : "Your mobile number";

  return (
    <form className={styles.step} onSubmit={(event) => void submit(event)} noValidate>
      {saving.error && !phoneError && <Notice kind="bad">{saving.error.message}</Notice>}
      {isAddingAnother && (
        <ul className="lines" aria-label="Current recipients">
          {recipients.map((recipient) => (
            <li key={recipient.id} className="flush">
              <span className={`row-text ${styles.savedRecipient}`}>
                <bdi>{recipient.name}</bdi>
                <small dir="ltr">{formatPhone(recipient.phone)}</small>
              </span>
              <Button
                variant="quiet"
                aria-label={`Change number for ${recipient.name}`}
                onClick={() => startEditing(recipient)}
              >
                Change
              </Button>
            </li>
          ))}
        </ul>
      )}
      {isAddingAnother && own && (
        <Checkbox
          label={`${formatPhone(own.phone)} is my phone`}
          hint="Chats you handle by text will be linked to your account."
          checked={own.user_id === me.id}
          onChange={(isOwn) => setOwn(own, isOwn)}
        />
      )}
      <PhoneField
        key={editing?.id}
        label={editing ? `Mobile number for ${editing.name}` : newNumberLabel}
        autoFocus={!isAddingAnother}
        value={phone}
        readOnly={saving.isPending}
        submitted={submitted}
        error={isPhoneMissing ? "Enter a phone number." : phoneError}
        onChange={(next) => {
          setPhone(next);
          clearError(saving);
        }}
      />
      {emergencyPhone.field}
      <div className={styles.actions}>
        {!isAddingAnother && (
          <Button
            variant="quiet"
            onClick={() => void emergencyPhone.save().then((isSaved) => isSaved && onDone())}
          >
            {editing ? "Keep current number" : "Skip for now"}
          </Button>
        )}
        <Button variant="primary" type="submit" busy={saving.isPending || emergencyPhone.isSaving}>
          {saving.isPending ? "Saving…" : "Continue"}
        </Button>
      </div>
    </form>
  );
}
