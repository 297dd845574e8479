/** Turns two-factor authentication on or off. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import type { Me } from "../../api/types.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { ownPassword, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";
import { readAccountAgain } from "./account.ts";
import styles from "./page.module.css";
import { TotpDialog } from "./totp-dialog.tsx";

export function TwoSteps({ me }: { me: Me }) {
  const [asked, setAsked] = useState<"on" | "off" | null>(null);
  return (
    <div className="flush">
      <span className={styles.what}>
        <span className={styles.title}>
          Two-factor authentication {me.totp ? <Badge tone="good">On</Badge> : <Badge>Off</Badge>}
        </span>
        <small>Require a code from an authenticator app along with your password.</small>
      </span>
      <Button look="quiet" onClick={() => setAsked(me.totp ? "off" : "on")}>
        {me.totp ? "Turn off…" : "Set up…"}
      </Button>
      <TotpDialog open={asked === "on"} onClose={() => setAsked(null)} me={me} />
      <Dialog
        open={asked === "off"}
        onOpenChange={(open) => !open && setAsked(null)}
        title="Turn off two-factor authentication?"
        description="You'll only need your password to log in. Your recovery codes will stop working."
      >
        <TurnOff onClose={() => setAsked(null)} />
      </Dialog>
    </div>
  );
}

function TurnOff({ onClose }: { onClose: () => void }) {
  const [password, setPassword] = useState("");
  const off = useMutation({
    mutationFn: () => api.DELETE("/api/v1/me/totp", { body: { password } }),
    onSuccess: async () => {
      await readAccountAgain();
      onClose();
      toast({ title: "Two-factor authentication turned off" });
    },
  });
  const { form, errorOf, trouble } = useForm({ password: ownPassword(password) }, off.error, off.mutate);
  return (
    <form className={styles.form} {...form}>
      <PasswordField
        label="Your password"
        autoComplete="current-password"
        required
        value={password}
        error={errorOf("password")}
        onChange={(event) => setPassword(event.target.value)}
      />
      {trouble && <Notice kind="bad">{trouble}</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="danger" type="submit" busy={off.isPending}>
          Turn off
        </Button>
      </DialogActions>
    </form>
  );
}
