/** Edits the customer's name, phone number, and email address. */

import type { EditContact } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { type ChangeEvent, useState } from "react";
import { Dialog, FormActions } from "../../../../ui/dialog.tsx";
import { TextField } from "../../../../ui/field.tsx";
import { useForm } from "../../../../ui/form.ts";
import { Notice } from "../../../../ui/notice.tsx";
import { ConsentCheckbox, useRequiresConsent } from "../../consent-checkbox.tsx";
import { useTextPreview } from "../../new-text/use-text-preview.ts";
import { useLastValidNumber } from "../banners/save-number-prompt.tsx";
import styles from "../details/customer-details.module.css";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

/** Starts with the number that the customer typed in a message. */
export function SaveNumberDialog(props: ChatDialogProps) {
  return <ContactDialog {...props} newPhone={useLastValidNumber(props.conversation.id)} />;
}

interface Props extends ChatDialogProps {
  newPhone?: string | undefined;
}

export function ContactDialog({ conversation, actions, onClose, newPhone }: Props) {
  // Send only the edited fields, because the customer may be updating the others.
  const [change, setChange] = useState<EditContact>(newPhone ? { phone: newPhone } : {});

  const [hasAgreed, setHasAgreed] = useState(false);
  const requiresConsent = useRequiresConsent();
  const phoneToCheck = requiresConsent ? (change.phone?.trim() ?? "") : "";
  const preview = useTextPreview(phoneToCheck);
  const asksForConsent = phoneToCheck !== "" && preview?.needs_consent !== false;

  const { mutate, error, isPending } = useMutation({
    mutationFn: async () => {
      await actions.editContact(conversation, change);
      if (asksForConsent && hasAgreed) {
        await actions.recordConsent(conversation);
      }
    },
    onSuccess: onClose,
  });
  const send = () => (Object.keys(change).length === 0 ? onClose() : mutate());
  // All fields are optional, and the server validates phone numbers.
  const { form, errorOf, formError } = useForm(
    { name: undefined, phone: undefined, email: undefined },
    error,
    send,
  );
  const field = (name: "name" | "phone" | "email") => ({
    value: change[name] ?? conversation[name] ?? "",
    error: errorOf(name),
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => setChange({ ...change, [name]: target.value }),
  });
  return (
    <Dialog open onClose={onClose} title="Edit customer details">
      <form className={styles.form} {...form} autoComplete="off">
        {formError && <Notice kind="bad">{formError}</Notice>}
        <TextField label="Name" {...field("name")} />
        <TextField
          label="Phone number"
          hint="A new number applies to future replies. Earlier replies won't be resent."
          type="tel"
          {...field("phone")}
        />
        {asksForConsent && <ConsentCheckbox checked={hasAgreed} onChange={setHasAgreed} />}
        <TextField label="Email" inputMode="email" {...field("email")} />
        <FormActions submitLabel={isPending ? "Saving…" : "Save"} busy={isPending} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
