/** Asks the user to confirm their identity, on top of the dialog that made the request. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../api/client.ts";
import type { ReauthRequest } from "../api/reauth.ts";
import { Button } from "../ui/button.tsx";
import { Dialog, DialogActions } from "../ui/dialog.tsx";
import { useForm, validateCurrentPassword } from "../ui/form.ts";
import { Notice } from "../ui/notice.tsx";
import { CurrentPasswordField } from "../ui/password-field.tsx";
import { authenticateWithPasskey, PasskeyCanceled, supportsPasskeys } from "../webauthn/passkeys.ts";
import { useMe } from "./session.ts";

export function ReauthDialog({ request }: { request: ReauthRequest }) {
  return (
    <Dialog
      open
      onClose={() => request.settle(false)}
      title="Confirm your identity"
      description="It's been a while since you logged in, and this change affects who can access accounts or chats."
    >
      <ReauthForm request={request} />
    </Dialog>
  );
}

async function confirmByPasskey(): Promise<void> {
  const { challenge_id, options } = await unwrap(api.POST("/api/v1/session/passkey/begin"));
  const credential = await authenticateWithPasskey(options);
  await api.POST("/api/v1/session/confirm", { body: { passkey: { challenge_id, credential } } });
}

function ReauthForm({ request }: { request: ReauthRequest }) {
  const me = useMe();
  const [password, setPassword] = useState("");

  const onSuccess = () => request.settle(true);
  const byPassword = useMutation({
    mutationFn: () => api.POST("/api/v1/session/confirm", { body: { password } }),
    onSuccess,
  });
  const byPasskey = useMutation({ mutationFn: confirmByPasskey, onSuccess });

  const error = byPasskey.error instanceof PasskeyCanceled ? null : (byPasskey.error ?? byPassword.error);
  const { form, field, formError } = useForm({ password: validateCurrentPassword(password) }, error, () => {
    byPasskey.reset();
    byPassword.mutate();
  });

  return (
    <form className="stack" {...form}>
      <CurrentPasswordField {...field("password", password, setPassword)} />
      {formError && <Notice kind="bad">{formError}</Notice>}
      <DialogActions>
        {me.passkeys > 0 && supportsPasskeys() && (
          <Button icon="key" busy={byPasskey.isPending} onClick={() => byPasskey.mutate()}>
            Use a passkey
          </Button>
        )}
        <Button variant="primary" type="submit" busy={byPassword.isPending}>
          Continue
        </Button>
      </DialogActions>
    </form>
  );
}
