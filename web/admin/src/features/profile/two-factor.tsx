/** Turns two-factor authentication on or off. */

import type { Me } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { useForm, validateCurrentPassword } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { CurrentPasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { refetchAccount } from "./refetch-account.ts";
import { TotpDialog } from "./totp-dialog.tsx";

export function TwoFactor({ me }: { me: Me }) {
  const [dialog, setDialog] = useState<"on" | "off" | null>(null);
  return (
    <div className="flush">
      <span className="row-text">
        <span className={styles.title}>
          Two-factor authentication {me.totp ? <Badge tone="good">On</Badge> : <Badge>Off</Badge>}
        </span>
        <small>Require a code from an authenticator app along with your password.</small>
      </span>
      <Button variant="quiet" onClick={() => setDialog(me.totp ? "off" : "on")}>
        {me.totp ? "Turn off…" : "Set up…"}
      </Button>
      <TotpDialog open={dialog === "on"} onClose={() => setDialog(null)} me={me} />
      <Dialog
        open={dialog === "off"}
        onClose={() => setDialog(null)}
        title="Turn off two-factor authentication?"
        description="You'll only need your password to log in. Your recovery codes will stop working."
      >
        <DisableForm onClose={() => setDialog(null)} />
      </Dialog>
    </div>
  );
}

function DisableForm({ onClose }: { onClose: () => void }) {
  const [password, setPassword] = useState("");

  const disable = useMutation({
    mutationFn: () => api.DELETE("/api/v1/me/totp", { body: { password } }),
    onSuccess: async () => {
      await refetchAccount();
      onClose();
      toast({ title: "Two-factor authentication turned off" });
    },
  });

  const { form, field, formError } = useForm(
    { password: validateCurrentPassword(password) },
    disable.error,
    disable.mutate,
  );

  return (
    <form className="stack" {...form}>
      <CurrentPasswordField {...field("password", password, setPassword)} />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button variant="danger" type="submit" busy={disable.isPending}>
          Turn off
        </Button>
      </DialogActions>
    </form>
  );
}
