/** Asks for a new teammate's details, then shows their invitation link. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import type { Member } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { mailAddress, needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { LinkShown } from "./link-shown.tsx";
import styles from "./page.module.css";
import { invitationsQuery } from "./queries.ts";
import { ROLES } from "./words.ts";

type Role = Member["role"];
const NOBODY = { name: "", email: "", role: "agent" as Role };
const OPTIONS = (["agent", "admin"] as const).map((id) => ({
  id,
  label: ROLES[id].name,
  hint: ROLES[id].hint,
}));

export function InviteDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [person, setPerson] = useState(NOBODY);
  const invite = useMutation({
    mutationFn: () => the(api.POST("/api/v1/invitations", { body: person })),
    onSuccess: () => queries.invalidateQueries(invitationsQuery),
  });
  const faults = { name: needed(person.name, "Enter their name."), email: mailAddress(person.email) };
  const { form, errorOf, trouble, forget } = useForm(faults, invite.error, invite.mutate);
  const close = () => {
    onClose();
    setPerson(NOBODY);
    invite.reset();
    forget();
  };
  const link = invite.data;

  return (
    <Dialog
      open={open}
      sticky={link !== undefined}
      onOpenChange={(next) => !next && close()}
      title={link ? "Invitation link" : "Invite a teammate"}
    >
      {link ? (
        <LinkShown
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
          <Choice
            label="Role"
            look="cards"
            options={OPTIONS}
            value={person.role}
            onChange={(role) => setPerson({ ...person, role })}
          />
          {trouble && <Notice kind="bad">{trouble}</Notice>}
          <DialogActions>
            <Button onClick={close}>Cancel</Button>
            <Button look="primary" type="submit" busy={invite.isPending}>
              {invite.isPending ? "Creating link…" : "Create link"}
            </Button>
          </DialogActions>
        </form>
      )}
    </Dialog>
  );
}
