/** Asks for a new teammate's details, then shows their invitation link. */

import type { Member } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateEmail, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { RadioGroup } from "../../ui/radio-group.tsx";
import { OneTimeLink } from "./one-time-link.tsx";
import styles from "./page.module.css";
import { invitationsQuery } from "./queries.ts";
import { ROLES } from "./strings.ts";

type Role = Member["role"];
const EMPTY_FORM = { name: "", email: "", role: "agent" as Role };
const OPTIONS = (["agent", "admin"] as const).map((id) => ({
  id,
  label: ROLES[id].name,
  hint: ROLES[id].hint,
}));

export function InviteDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [person, setPerson] = useState(EMPTY_FORM);
  const invite = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/invitations", { body: person })),
    onSuccess: () => queryClient.invalidateQueries(invitationsQuery),
  });
  const errors = {
    name: validateRequired(person.name, "Enter their name."),
    email: validateEmail(person.email),
  };
  const { form, errorOf, formError, resetForm } = useForm(errors, invite.error, invite.mutate);
  const close = () => {
    onClose();
    setPerson(EMPTY_FORM);
    invite.reset();
    resetForm();
  };
  const link = invite.data;

  return (
    <Dialog
      open={open}
      sticky={link !== undefined}
      onClose={close}
      title={link ? "Invitation link" : "Invite a teammate"}
    >
      {link ? (
        <OneTimeLink
          link={link}
          name={person.name}
          purpose={`can join your team as ${person.email}`}
          onDone={close}
        />
      ) : (
        <form className={styles.form} {...form}>
          <TextField
            label="Name"
            hint="Customers see this name on replies."
            required
            maxLength={100}
            autoComplete="off"
            value={person.name}
            error={errorOf("name")}
            onChange={(event) => setPerson({ ...person, name: event.target.value })}
          />
          <TextField
            label="Email"
            type="email"
            required
            autoComplete="off"
            value={person.email}
            error={errorOf("email")}
            onChange={(event) => setPerson({ ...person, email: event.target.value })}
          />
          <RadioGroup
            label="Role"
            variant="cards"
            options={OPTIONS}
            value={person.role}
            onChange={(role) => setPerson({ ...person, role })}
          />
          {formError && <Notice kind="bad">{formError}</Notice>}
          <FormActions
            submitLabel={invite.isPending ? "Creating link…" : "Create link"}
            busy={invite.isPending}
            onCancel={close}
          />
        </form>
      )}
    </Dialog>
  );
}
