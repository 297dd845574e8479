/** Dialog for adding or editing a recipient. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Member } from "@deskbell/core/api/types.ts";
import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { useChangedValues } from "../../../settings/use-changed-values.ts";
import { Checkbox, CheckboxGroup } from "../../../ui/checkbox.tsx";
import { clearError } from "../../../ui/clear-error.ts";
import { Dialog, FormActions } from "../../../ui/dialog.tsx";
import { SelectField, TextField } from "../../../ui/field.tsx";
import { focusFirstInvalid } from "../../../ui/focus-invalid.ts";
import { Notice } from "../../../ui/notice.tsx";
import { RadioGroup } from "../../../ui/radio-group.tsx";
import { toast } from "../../../ui/toast.tsx";
import { teamQuery } from "../../team/queries.ts";
import { NOTICE_KINDS, NOTICE_TYPES } from "../notice-kinds.ts";
import { recipientsQuery, sendersQuery } from "../queries.ts";
import { EMAIL_NOT_CONFIGURED } from "../strings.ts";
import type { EmailPolicy, NotificationType, Recipient, RecipientRole } from "../types.ts";
import { useAddRecipient, useEditRecipient } from "./mutations.ts";
import { PhoneField, useParsedPhone } from "./phone-field.tsx";
import { QuietHoursField, useRecipientQuietHours } from "./quiet-hours-field.tsx";
import { TeammateConsentScript } from "./teammate-consent-script.tsx";

interface FormProps {
  /** Null when adding a recipient. */
  recipient: Recipient | null;
  /** The teammate whose number is being added. */
  member?: Member | undefined;
  suggestOwner?: boolean;
  onAdded?: (id: string) => void;
  onClose: () => void;
}

/** Closing the dialog discards its input. */
export function RecipientDialog({ open, ...rest }: FormProps & { open: boolean }) {
  return (
    <Dialog
      open={open}
      onClose={rest.onClose}
      title={rest.recipient ? `Edit ${rest.recipient.name}` : "Add a phone number"}
    >
      <RecipientForm {...rest} />
    </Dialog>
  );
}

export const CONSENT_LABEL = "This is their number, and they agreed to receive texts";
export const NAME_CHARS_MAX = 60;

function RecipientForm({ recipient, member, suggestOwner, onAdded, onClose }: FormProps) {
  const [name, setName] = useState(recipient?.name ?? member?.name ?? "");
  const [phone, setPhone] = useState(recipient?.phone ?? "");
  const [email, setEmail] = useState(recipient?.email ?? "");
  const [emailWhen, setEmailWhen] = useState<EmailPolicy>(
    recipient?.email ? recipient.email_when : "if_text_fails",
  );
  const address = email.trim() || null;
  const { data: senders } = useQuery(sendersQuery);

  const [chosenUser, setUserId] = useState(recipient ? recipient.user_id : member?.id);
  const team = useQuery(teamQuery).data?.users ?? [];
  const others = useQuery(recipientsQuery).data ?? [];
  // Default to the account with the same name, so the person isn't listed twice when assigning chats.
  const matchingUser = team.find(
    (user) =>
      !recipient &&
      user.active &&
      user.name.toLowerCase() === name.trim().toLowerCase() &&
      !others.some(({ user_id }) => user_id === user.id),
  );
  const userId = chosenUser === undefined ? (matchingUser?.id ?? null) : chosenUser;

  const [role, setRole] = useState<RecipientRole>(recipient?.role ?? (suggestOwner ? "owner" : "manager"));
  const [types, setTypes] = useState<readonly NotificationType[] | null>(recipient?.types ?? null);
  const [opened] = useState(recipient);
  const { parsed } = useParsedPhone(phone);
  const isSameNumber = opened !== null && [phone.trim(), parsed?.e164].includes(opened.phone);
  /** Unset until the checkbox is used for this number. */
  const [confirmation, setConfirmation] = useState<boolean>();
  const verified = confirmation ?? (isSameNumber && opened.verified);

  const hours = useRecipientQuietHours(recipient?.quiet_hours);
  const [submitted, setSubmitted] = useState(false);

  const add = useAddRecipient();
  const edit = useEditRecipient();
  const mutation = recipient ? edit : add;

  const values = {
    name: name.trim(),
    phone: isSameNumber ? opened.phone : phone.trim(),
    email: address,
    email_when: address ? emailWhen : "never",
    user_id: userId,
    role,
    types: types && [...types],
    quiet_hours: hours.value,
    verified,
  };
  const changed = useChangedValues(values);
  const isNewNumber = recipient !== null && "phone" in changed;

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    setSubmitted(true);
    const isInvalid = name.trim() === "" || phone.trim() === "" || Object.keys(hours.errors).length > 0;
    if (isInvalid) {
      return focusFirstInvalid(event.currentTarget);
    }

    // On a phone, the rejected field may be scrolled out of view.
    const form = event.currentTarget;
    const onError = () => focusFirstInvalid(form);

    if (recipient) {
      // The server unconfirms a new number unless it comes with a confirmation, and knows a retyped one isn't new.
      const { verified: _, ...others } = changed;
      const change = isNewNumber ? { ...others, ...(confirmation !== undefined && { verified }) } : changed;
      return edit.mutate(
        { id: recipient.id, change, shownPhone: values.phone },
        { onSuccess: onClose, onError },
      );
    }
    add.mutate(values, {
      onError,
      onSuccess: ({ id }) => {
        onClose();
        onAdded?.(id);
        toast({
          title: `${values.name} was added`,
          text: verified
            ? "Send a test to check delivery."
            : "They'll only get test texts until you confirm their number.",
        });
      },
    });
  };

  const { error } = mutation;
  const fields = Problem.is(error) ? error.fields : {};
  const isFormError = error !== null && !fields.name && !fields.phone && !fields.email;
  const unconfirmedHint = isNewNumber
    ? "Confirm the new number. Links sent to the old number will stop working."
    : "Unconfirmed numbers only get test texts.";
  const submitLabel = recipient ? "Save" : "Add";

  return (
    <form className="stack" onSubmit={submit} noValidate>
      <TextField
        label="Name"
        autoComplete={recipient ? "off" : "name"}
        required
        maxLength={NAME_CHARS_MAX}
        value={name}
        onChange={({ target }) => setName(target.value)}
        error={submitted && name.trim() === "" ? "Enter a name." : fields.name}
      />
      <PhoneField
        value={phone}
        readOnly={mutation.isPending}
        submitted={submitted}
        error={submitted && phone.trim() === "" ? "Enter a phone number." : fields.phone}
        onChange={(next) => {
          setPhone(next);
          if (recipient && confirmation) {
            setConfirmation(undefined);
          }
          clearError(mutation);
        }}
      />
      {(!recipient?.verified || isNewNumber) && <TeammateConsentScript />}
      <Checkbox
        label={CONSENT_LABEL}
        hint={verified ? "They'll get texts about customer chats." : unconfirmedHint}
        checked={verified}
        onChange={setConfirmation}
      />
      <TextField
        label="Email"
        type="email"
        autoComplete="off"
        hint={
          senders?.can_mail === false
            ? `${EMAIL_NOT_CONFIGURED} Connect it in Settings > Twilio and email.`
            : "Optional."
        }
        value={email}
        error={fields.email}
        onChange={({ target }) => {
          setEmail(target.value);
          clearError(mutation);
        }}
      />
      {address && (
        <RadioGroup
          label="Send email"
          variant="cards"
          options={[
            { id: "at_once", label: "Immediately" },
            { id: "if_text_fails", label: "Only if the text isn't delivered" },
            { id: "never", label: "Never" },
          ]}
          value={emailWhen}
          onChange={setEmailWhen}
        />
      )}
      <SelectField
        label="Linked account"
        hint="We'll text this number about the account's assigned chats and reminders. The account can also get push notifications."
        value={userId ?? ""}
        onChange={({ target }) => setUserId(target.value || null)}
      >
        <option value="">None</option>
        {team.map(({ id, name: userName }) => {
          const linkedRecipient = others.find((other) => other.user_id === id && other.id !== recipient?.id);
          return (
            <option key={id} value={id}>
              {linkedRecipient ? `${userName} (will be unlinked from “${linkedRecipient.name}”)` : userName}
            </option>
          );
        })}
      </SelectField>
      <RadioGroup
        label="Role"
        options={[
          { id: "owner", label: "Owner" },
          { id: "manager", label: "Manager" },
        ]}
        value={role}
        onChange={setRole}
      />
      <RadioGroup
        label="Texts"
        options={[
          { id: "all", label: "All types" },
          { id: "some", label: "Selected types" },
        ]}
        value={types ? "some" : "all"}
        onChange={(option) => setTypes(option === "all" ? null : (recipient?.types ?? NOTICE_TYPES))}
      />
      {types && (
        <CheckboxGroup label="Notification types">
          {NOTICE_TYPES.map((type) => (
            <Checkbox
              key={type}
              label={NOTICE_KINDS[type].title}
              checked={types.includes(type)}
              onChange={(on) =>
                setTypes(NOTICE_TYPES.filter((other) => (other === type ? on : types.includes(other))))
              }
            />
          ))}
        </CheckboxGroup>
      )}
      <QuietHoursField hours={hours} submitted={submitted} />
      {isFormError && <Notice kind="bad">{error.message}</Notice>}
      <FormActions
        submitLabel={mutation.isPending ? "Saving…" : submitLabel}
        busy={mutation.isPending}
        onCancel={onClose}
      />
    </form>
  );
}
