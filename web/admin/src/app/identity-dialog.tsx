/** Asks the user to confirm their identity, on top of the dialog that made the request. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../api/client.ts";
import type { Question } from "../api/presence.ts";
import { Button } from "../ui/button.tsx";
import { Dialog, DialogActions } from "../ui/dialog.tsx";
import { ownPassword, useForm } from "../ui/form.ts";
import { Notice } from "../ui/notice.tsx";
import { PasswordField } from "../ui/password-field.tsx";
import { askPasskey, havePasskeys, PasskeyCancelled } from "../webauthn/passkeys.ts";
import styles from "./identity-dialog.module.css";
import { useMe } from "./session.ts";

export function IdentityDialog({ question }: { question: Question }) {
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && question.answer(false)}
      title="Confirm your identity"
      description="It's been a while since you logged in, and this change affects who can access accounts or chats."
    >
      <Show question={question} />
    </Dialog>
  );
}

async function confirmByPasskey(): Promise<void> {
  const { challenge_id, options } = await the(api.POST("/api/v1/session/passkey/begin"));
  const credential = await askPasskey(options);
  await api.POST("/api/v1/session/confirm", { body: { passkey: { challenge_id, credential } } });
}

function Show({ question }: { question: Question }) {
  const me = useMe();
  const [password, setPassword] = useState("");
  const onSuccess = () => question.answer(true);
  const byPassword = useMutation({
    mutationFn: () => api.POST("/api/v1/session/confirm", { body: { password } }),
    onSuccess,
  });
  const byPasskey = useMutation({ mutationFn: confirmByPasskey, onSuccess });
  const error = byPasskey.error instanceof PasskeyCancelled ? null : (byPasskey.error ?? byPassword.error);
  const { form, errorOf, trouble } = useForm({ password: ownPassword(password) }, error, () => {
    byPasskey.reset();
    byPassword.mutate();
  });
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
        {me.passkeys > 0 && havePasskeys() && (
          <Button icon="key" busy={byPasskey.isPending} onClick={() => byPasskey.mutate()}>
            Use a passkey
          </Button>
        )}
        <Button look="primary" type="submit" busy={byPassword.isPending}>
          Continue
        </Button>
      </DialogActions>
    </form>
  );
}
