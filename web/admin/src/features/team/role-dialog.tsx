/** Edits a teammate's name and role. The server won't demote the last administrator. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { Member } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { meQuery } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { needed, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { teamQuery } from "./queries.ts";
import { ROLES } from "./words.ts";

const OPTIONS = (["admin", "agent"] as const).map((id) => ({
  id,
  label: ROLES[id].name,
  hint: ROLES[id].hint,
}));

interface Props {
  member: Member;
  open: boolean;
  onClose: () => void;
}

export function RoleDialog({ member, open, onClose }: Props) {
  return (
    <Dialog
      open={open}
      onOpenChange={(next) => !next && onClose()}
      title="Name and role"
      description={member.email}
    >
      <RoleForm member={member} onClose={onClose} />
    </Dialog>
  );
}

function RoleForm({ member, onClose }: Omit<Props, "open">) {
  const [name, setName] = useState(member.name);
  const [role, setRole] = useState(member.role);
  const save = useMutation({
    mutationFn: () =>
      the(
        api.PATCH("/api/v1/users/{id}", {
          params: { path: { id: member.id } },
          body: { ...(name !== member.name && { name }), ...(role !== member.role && { role }) },
        }),
      ),
    onSuccess: async () => {
      onClose();
      await Promise.all([queries.invalidateQueries(teamQuery), queries.invalidateQueries(meQuery)]);
    },
  });
  const send = () => (name === member.name && role === member.role ? onClose() : save.mutate());
  const { form, errorOf, trouble } = useForm({ name: needed(name, "Enter their name.") }, save.error, send);
  const isLast = Problem.is(save.error, "last_admin");
  return (
    <form className={styles.form} {...form}>
      <TextField
        label="Name"
        required
        maxLength={100}
        autoComplete="off"
        value={name}
        error={errorOf("name")}
        onChange={(event) => setName(event.target.value)}
      />
      <Choice label="Role" look="cards" options={OPTIONS} value={role} onChange={setRole} />
      {trouble && (
        <Notice kind="bad">
          {isLast
            ? `${member.name} is the only administrator. Make someone else an administrator first.`
            : trouble}
        </Notice>
      )}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" type="submit" busy={save.isPending}>
          Save
        </Button>
      </DialogActions>
    </form>
  );
}
