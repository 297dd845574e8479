/** Adds a teammate with a mobile number, a login, or both. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { Checkbox } from "../../ui/checkbox.tsx";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateEmail, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { RadioGroup } from "../../ui/radio-group.tsx";
import { toast } from "../../ui/toast.tsx";
import { PhoneField } from "../notifications/recipients/phone-field.tsx";
import { CONSENT_LABEL, NAME_CHARS_MAX } from "../notifications/recipients/recipient-dialog.tsx";
import { TeammateConsentScript } from "../notifications/recipients/teammate-consent-script.tsx";
import type { NewTeammate } from "./add-teammate.ts";
import { addTeammate } from "./add-teammate.ts";
import { OneTimeLink } from "./one-time-link.tsx";
import { ROLES } from "./strings.ts";
import type { Teammate } from "./teammates.ts";

const ROLE_OPTIONS = (["agent", "admin"] as const).map((id) => ({
  id,
  label: ROLES[id].name,
  hint: ROLES[id].hint,
}));

interface Props {
  open: boolean;
  /** Someone who's already listed and needs an invitation. */
  invitee: Teammate | undefined;
  onClose: () => void;
}

export function AddTeammateDialog({ open, invitee, onClose }: Props) {
  const add = useMutation({
    mutationFn: (person: NewTeammate) => addTeammate(person, invitee),
    onSuccess: (link, { name, verified }) => {
      if (link) {
        return;
      }
      toast({
        title: `${name} was added`,
        text: verified
          ? "Send a test to check delivery."
          : "They'll only get test texts until you edit their number and confirm it.",
      });
      onClose();
    },
  });

  const close = () => {
    onClose();
    add.reset();
  };

  const formTitle = invitee ? `Invite ${invitee.name}` : "Add teammate";
  return (
    <Dialog
      open={open}
      sticky={Boolean(add.data)}
      onClose={close}
      title={add.data ? "Invitation link" : formTitle}
    >
      {add.data ? (
        <OneTimeLink
          link={add.data}
          name={add.variables.name}
          purpose={`can join your team as ${add.variables.login?.email}`}
          onDone={close}
        />
      ) : (
        <TeammateForm
          invitee={invitee}
          error={add.error}
          isSaving={add.isPending}
          onSubmit={add.mutate}
          onClose={close}
        />
      )}
    </Dialog>
  );
}

interface FormProps extends Omit<Props, "open"> {
  error: Error | null;
  isSaving: boolean;
  onSubmit: (person: NewTeammate) => void;
}

function TeammateForm({ invitee, error, isSaving, onSubmit, onClose }: FormProps) {
  const [name, setName] = useState(invitee?.name ?? "");
  const [phone, setPhone] = useState("");
  const [verified, setVerified] = useState(false);
  const [hasLogin, setHasLogin] = useState(invitee !== undefined);
  const [email, setEmail] = useState(invitee?.invitation?.email ?? invitee?.recipient?.email ?? "");
  const [role, setRole] = useState(invitee?.invitation?.role ?? "agent");

  const errors = {
    name: validateRequired(name, "Enter their name."),
    phone: hasLogin ? undefined : validateRequired(phone, "Enter their number, or give them a login."),
    email: hasLogin ? validateEmail(email) : undefined,
  };
  const { form, field, errorOf, formError } = useForm(errors, error, () =>
    onSubmit({
      name: name.trim().replace(/\s+/g, " "),
      phone: phone.trim(),
      verified,
      login: hasLogin ? { email: email.trim(), role } : null,
    }),
  );

  return (
    <form className="stack" {...form}>
      <TextField
        label="Name"
        hint="Customers see this name on replies."
        required
        maxLength={NAME_CHARS_MAX}
        autoComplete="off"
        {...field("name", name, setName)}
      />
      {!invitee?.recipient && (
        <PhoneField
          value={phone}
          required={!hasLogin}
          submitted={error !== null}
          error={errorOf("phone")}
          onChange={setPhone}
        />
      )}
      {phone.trim() !== "" && (
        <>
          <TeammateConsentScript />
          <Checkbox
            label={CONSENT_LABEL}
            hint="Until you confirm this, they only get test texts."
            checked={verified}
            onChange={setVerified}
          />
        </>
      )}
      {!invitee && (
        <Checkbox
          label="Give them a login"
          hint="For the admin panel and the app. They can reply by text without one."
          checked={hasLogin}
          onChange={setHasLogin}
        />
      )}
      {hasLogin && (
        <>
          <TextField
            label="Email"
            hint={invitee?.recipient?.email && "Their email notifications will go to this address too."}
            type="email"
            required
            autoComplete="off"
            {...field("email", email, setEmail)}
          />
          <RadioGroup label="Role" variant="cards" options={ROLE_OPTIONS} value={role} onChange={setRole} />
        </>
      )}
      {formError && <Notice kind="bad">{formError}</Notice>}
      <FormActions submitLabel={invitee ? "Create link" : "Add"} busy={isSaving} onCancel={onClose} />
    </form>
  );
}
