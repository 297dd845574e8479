/** Edits a teammate's name and role. The server won't demote the last administrator. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Member } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { meQuery } from "../../app/session.ts";
import { useChangedValues } from "../../settings/use-changed-values.ts";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { RadioGroup } from "../../ui/radio-group.tsx";
import styles from "./page.module.css";
import { teamQuery } from "./queries.ts";
import { ROLES } from "./strings.ts";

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
    <Dialog open={open} onClose={onClose} title="Name and role" description={member.email}>
      <RoleForm member={member} onClose={onClose} />
    </Dialog>
  );
}

function RoleForm({ member, onClose }: Omit<Props, "open">) {
  const [name, setName] = useState(member.name);
  const [role, setRole] = useState(member.role);
  const changed = useChangedValues({ name, role });

  const save = useMutation({
    mutationFn: () =>
      unwrap(
        api.PATCH("/api/v1/users/{id}", {
          params: { path: { id: member.id } },
          body: changed,
        }),
      ),
    onSuccess: async () => {
      onClose();
      await Promise.all([queryClient.invalidateQueries(teamQuery), queryClient.invalidateQueries(meQuery)]);
    },
  });

  const submit = () => (Object.keys(changed).length === 0 ? onClose() : save.mutate());
  const { form, field, formError } = useForm(
    { name: validateRequired(name, "Enter their name.") },
    save.error,
    submit,
  );
  const isLastAdmin = Problem.is(save.error, "last_admin");

  return (
    <form className={styles.form} {...form}>
      <TextField label="Name" required maxLength={100} autoComplete="off" {...field("name", name, setName)} />
      <RadioGroup label="Role" variant="cards" options={OPTIONS} value={role} onChange={setRole} />
      {formError && (
        <Notice kind="bad">
          {isLastAdmin
            ? `${member.name} is the only administrator. Make someone else an administrator first.`
            : formError}
        </Notice>
      )}
      <FormActions submitLabel="Save" busy={save.isPending} onCancel={onClose} />
    </form>
  );
}
