/** Changes the password, which ends every session, including this one. */

import type { Me } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { PASSWORD_HINT, useForm, validateCurrentPassword, validateNewPassword } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { CurrentPasswordField, PasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";

export function ChangePassword({ me }: { me: Me }) {
  const [open, setOpen] = useState(false);
  return (
    <div className="flush">
      <span className="row-text">Password</span>
      <Button variant="quiet" aria-label="Change password" onClick={() => setOpen(true)}>
        Change…
      </Button>
      <Dialog
        open={open}
        onClose={() => setOpen(false)}
        title="Change your password"
        description="You'll be logged out on all devices, including this one."
      >
        <ChangePasswordForm me={me} onCancel={() => setOpen(false)} />
      </Dialog>
    </div>
  );
}

function ChangePasswordForm({ me, onCancel }: { me: Me; onCancel: () => void }) {
  const navigate = useNavigate();
  const [current, setCurrent] = useState("");
  const [next, setNext] = useState("");

  const change = useMutation({
    mutationFn: () => api.PUT("/api/v1/me/password", { body: { current, new: next } }),
    onSuccess: async () => {
      toast({ title: "Password changed", text: "Log in with your new password." });
      queryClient.clear();
      await navigate({ to: "/login", search: { next: "/profile" } });
    },
  });

  const errors = { current: validateCurrentPassword(current), new: validateNewPassword(next) };
  const { form, field, formError } = useForm(errors, change.error, change.mutate);

  return (
    <form className="stack" {...form}>
      <CurrentPasswordField label="Current password" {...field("current", current, setCurrent)} />
      <PasswordField
        label="New password"
        hint={PASSWORD_HINT}
        autoComplete="new-password"
        required
        {...field("new", next, setNext)}
      />
      {/* Tells password managers whose password it is. */}
      <input
        className="unseen"
        autoComplete="username"
        value={me.email}
        readOnly
        tabIndex={-1}
        aria-hidden="true"
      />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <FormActions submitLabel="Change password" busy={change.isPending} onCancel={onCancel} />
    </form>
  );
}
