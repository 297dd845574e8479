/** Creates and names a passkey on this device. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Dialog, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateCurrentPassword, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { CurrentPasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";
import { createPasskey, deviceName, PasskeyCanceled } from "../../webauthn/passkeys.ts";
import { passkeysQuery } from "./queries.ts";
import { refetchAccount } from "./refetch-account.ts";

async function registerPasskey(name: string, password: string): Promise<void> {
  const request = api.POST("/api/v1/me/passkeys/begin", { body: { password } });
  const { challenge_id, options } = await unwrap(request);
  const credential = await createPasskey(options);
  await api.POST("/api/v1/me/passkeys", { body: { challenge_id, name, credential } });
}

interface Props {
  open: boolean;
  onClose: () => void;
}

export function AddPasskey({ open, onClose }: Props) {
  return (
    <Dialog
      open={open}
      onClose={onClose}
      title="Add a passkey"
      description="Next, your device will ask for your fingerprint, face, or PIN."
    >
      <PasskeyForm onClose={onClose} />
    </Dialog>
  );
}

function PasskeyForm({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState(() => deviceName(navigator.userAgent));
  const [password, setPassword] = useState("");

  const adding = useMutation({
    mutationFn: () => registerPasskey(name, password),
    onSuccess: async () => {
      onClose();
      toast({ title: "Passkey added", text: "You can now use it to log in." });
      await Promise.all([queryClient.invalidateQueries(passkeysQuery), refetchAccount()]);
    },
  });

  const isCanceled = adding.error instanceof PasskeyCanceled;
  const errors = {
    name: validateRequired(name, "Enter a name, such as “Work phone”."),
    password: validateCurrentPassword(password),
  };
  const { form, field, formError } = useForm(errors, isCanceled ? null : adding.error, adding.mutate);

  return (
    <form className="stack" {...form}>
      <TextField
        label="Name"
        hint="Choose a name that helps you recognize this device."
        required
        maxLength={60}
        {...field("name", name, setName)}
      />
      <CurrentPasswordField {...field("password", password, setPassword)} />
      {formError && <Notice kind="bad">{formError}</Notice>}
      {isCanceled && <Notice>No passkey was added. Try again when you're ready.</Notice>}
      <FormActions
        submitLabel={adding.isPending ? "Waiting for your device…" : "Continue"}
        icon="key"
        busy={adding.isPending}
        onCancel={onClose}
      />
    </form>
  );
}
