/** Dialog for adding or editing a recipient. */
import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Checkboxes } from "../../../ui/checkbox.tsx";
import { Choice } from "../../../ui/choice.tsx";
import { Dialog, DialogActions } from "../../../ui/dialog.tsx";
import { showFault } from "../../../ui/faults.ts";
import { SelectField, TextField } from "../../../ui/field.tsx";
import { ForTheServer } from "../../../ui/fold.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { toast } from "../../../ui/toast.tsx";
import { teamQuery } from "../../team/queries.ts";
import { recipientsQuery, sendersQuery } from "../data.ts";
import { KINDS, TYPES } from "../kinds.ts";
import type { MailWhen, NoticeType, Recipient, RecipientRole } from "../types.ts";
import { NO_MAIL } from "../words.ts";
import { useAdd, useEdit } from "./changes.ts";
import styles from "./dialog.module.css";
import { OwnHoursField, useOwnHours } from "./own-hours.tsx";
import { PhoneField } from "./phone-field.tsx";

interface FormProps {
  /** Null when adding a recipient. */
  recipient: Recipient | null;
  suggestOwner: boolean;
  onAdded: (id: string) => void;
  onClose: () => void;
}

/** Closing the dialog discards its input. */
export function RecipientDialog({ open, ...rest }: FormProps & { open: boolean }) {
  return (
    <Dialog
      open={open}
      onOpenChange={(next) => !next && rest.onClose()}
      title={rest.recipient ? `Edit ${rest.recipient.name}` : "Add a phone number"}
    >
      <RecipientForm {...rest} />
    </Dialog>
  );
}

const NAME_CHARS_MAX = 60;

function RecipientForm({ recipient, suggestOwner, onAdded, onClose }: FormProps) {
  const [name, setName] = useState(recipient?.name ?? "");
  const [phone, setPhone] = useState(recipient?.phone ?? "");
  const [email, setEmail] = useState(recipient?.email ?? "");
  const [mailWhen, setMailWhen] = useState<MailWhen>(
    recipient?.email ? recipient.email_when : "if_text_fails",
  );
  const address = email.trim() || null;
  const { data: senders } = useQuery(sendersQuery);
  const [chosenUser, setUserId] = useState(recipient?.user_id);
  const team = useQuery(teamQuery).data?.users ?? [];
  const others = useQuery(recipientsQuery).data ?? [];
  // Default to the account with the same name, so the person isn't listed twice when assigning chats.
  const namesake = team.find(
    (user) =>
      !recipient &&
      user.active &&
      user.name.toLowerCase() === name.trim().toLowerCase() &&
      !others.some(({ user_id }) => user_id === user.id),
  );
  const userId = chosenUser === undefined ? (namesake?.id ?? null) : chosenUser;
  const [role, setRole] = useState<RecipientRole>(recipient?.role ?? (suggestOwner ? "owner" : "manager"));
  const [types, setTypes] = useState<readonly NoticeType[] | null>(recipient?.types ?? null);
  const [verified, setVerified] = useState(recipient?.verified ?? false);
  const hours = useOwnHours(recipient?.quiet_hours);
  const [pressed, setPressed] = useState(false);
  const add = useAdd();
  const edit = useEdit();
  const saving = recipient ? edit : add;
  const isNewNumber = recipient !== null && phone.trim() !== recipient.phone;

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    setPressed(true);
    const isWrong = name.trim() === "" || phone.trim() === "" || Object.keys(hours.faults).length > 0;
    if (isWrong) return showFault(event.currentTarget);
    const values = {
      name: name.trim(),
      phone: phone.trim(),
      email: address,
      email_when: address ? mailWhen : "never",
      user_id: userId,
      role,
      types: types && [...types],
      quiet_hours: hours.value,
      verified,
    };
    const done = { onSuccess: onClose };
    if (recipient) return edit.mutate({ id: recipient.id, change: values }, done);
    add.mutate(values, {
      onSuccess: ({ id }) => {
        onClose();
        onAdded(id);
        toast({
          title: `${values.name} was added`,
          text: verified
            ? "Send a test to check delivery."
            : "They'll only get test texts until you confirm their number.",
        });
      },
    });
  };
  const { error } = saving;
  const fields = Problem.is(error) ? error.fields : {};
  const isPlain = error !== null && !fields.name && !fields.phone && !fields.email;
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      {isPlain && <Notice kind="bad">{error.message}</Notice>}
      <TextField
        label="Name"
        autoComplete={recipient ? "off" : "name"}
        required
        maxLength={NAME_CHARS_MAX}
        value={name}
        onChange={({ target }) => setName(target.value)}
        error={pressed && name.trim() === "" ? "Enter a name." : fields.name}
      />
      <PhoneField
        value={phone}
        pressed={pressed}
        error={pressed && phone.trim() === "" ? "Enter a phone number." : fields.phone}
        onChange={(next) => {
          setPhone(next);
          if (recipient && next.trim() !== recipient.phone) setVerified(false);
          saving.reset();
        }}
      />
      <Checkbox
        label="This is their number, and they agreed to receive texts"
        hint={
          verified
            ? "They'll get texts about customer chats."
            : isNewNumber
              ? "Confirm the new number. Links sent to the old number will stop working."
              : "Unconfirmed numbers only get test texts."
        }
        checked={verified}
        onChange={setVerified}
      />
      <TextField
        label="Email"
        type="email"
        autoComplete="off"
        hint={senders?.can_mail === false ? NO_MAIL : "Optional."}
        value={email}
        error={fields.email}
        onChange={({ target }) => {
          setEmail(target.value);
          saving.reset();
        }}
      />
      {address && senders?.can_mail === false && <ForTheServer>Set MAIL_URL to turn on email.</ForTheServer>}
      {address && (
        <Choice
          label="Send email"
          look="cards"
          options={[
            { id: "at_once", label: "Immediately" },
            { id: "if_text_fails", label: "Only if the text isn't delivered" },
            { id: "never", label: "Never" },
          ]}
          value={mailWhen}
          onChange={setMailWhen}
        />
      )}
      <SelectField
        label="Linked account"
        hint="We'll text this number about the account's assigned chats and reminders. The account can also get push notifications."
        value={userId ?? ""}
        onChange={({ target }) => setUserId(target.value || null)}
      >
        <option value="">None</option>
        {team.map(({ id, name: member }) => {
          const before = others.find((other) => other.user_id === id && other.id !== recipient?.id);
          return (
            <option key={id} value={id}>
              {before ? `${member} (will be unlinked from “${before.name}”)` : member}
            </option>
          );
        })}
      </SelectField>
      <Choice
        label="Role"
        options={[
          { id: "owner", label: "Owner" },
          { id: "manager", label: "Manager" },
        ]}
        value={role}
        onChange={setRole}
      />
      <Choice
        label="Texts"
        options={[
          { id: "all", label: "All types" },
          { id: "some", label: "Selected types" },
        ]}
        value={types ? "some" : "all"}
        onChange={(which) => setTypes(which === "all" ? null : (recipient?.types ?? TYPES))}
      />
      {types && (
        <Checkboxes label="Notification types">
          {TYPES.map((type) => (
            <Checkbox
              key={type}
              label={KINDS[type].title}
              checked={types.includes(type)}
              onChange={(on) =>
                setTypes(TYPES.filter((other) => (other === type ? on : types.includes(other))))
              }
            />
          ))}
        </Checkboxes>
      )}
      <OwnHoursField hours={hours} pressed={pressed} />
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={saving.isPending}>
          {saving.isPending ? "Saving…" : recipient ? "Save" : "Add"}
        </Button>
      </DialogActions>
    </form>
  );
}
