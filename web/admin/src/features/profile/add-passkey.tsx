/** Creates and names a passkey on this device. */

import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { needed, ownPassword, useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { PasswordField } from "../../ui/password-field.tsx";
import { toast } from "../../ui/toast.tsx";
import { createPasskey, deviceName, PasskeyCancelled } from "../../webauthn/passkeys.ts";
import { readAccountAgain } from "./account.ts";
import styles from "./page.module.css";
import { passkeysQuery } from "./queries.ts";

async function add(name: string, password: string): Promise<void> {
  const begun = api.POST("/api/v1/me/passkeys/begin", { body: { password } });
  const { challenge_id, options } = await the(begun);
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
      onOpenChange={(next) => !next && onClose()}
      title="Add a passkey"
      description="Next, your device will ask for your fingerprint, face, or PIN."
    >
      <NameIt onClose={onClose} />
    </Dialog>
  );
}

function NameIt({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState(() => deviceName(navigator.userAgent));
  const [password, setPassword] = useState("");
  const adding = useMutation({
    mutationFn: () => add(name, password),
    onSuccess: async () => {
      onClose();
      toast({ title: "Passkey added", text: "You can now use it to log in." });
      await Promise.all([queries.invalidateQueries(passkeysQuery), readAccountAgain()]);
    },
  });
  const isCancelled = adding.error instanceof PasskeyCancelled;
  const faults = {
    name: needed(name, "Enter a name, such as “Work phone”."),
    password: ownPassword(password),
  };
  const { form, errorOf, trouble } = useForm(faults, isCancelled ? null : adding.error, adding.mutate);
  return (
    <form className={styles.form} {...form}>
      <TextField
        label="Name"
        hint="Choose a name that helps you recognize this device."
        required
        maxLength={60}
        value={name}
        error={errorOf("name")}
        onChange={(event) => setName(event.target.value)}
      />
      <PasswordField
        label="Your password"
        autoComplete="current-password"
        required
        value={password}
        error={errorOf("password")}
        onChange={(event) => setPassword(event.target.value)}
      />
      {trouble && <Notice kind="bad">{trouble}</Notice>}
      {isCancelled && <Notice>No passkey was added. Try again when you're ready.</Notice>}
      <DialogActions>
        <Button onClick={onClose}>Cancel</Button>
        <Button look="primary" icon="key" type="submit" busy={adding.isPending}>
          {adding.isPending ? "Waiting for your device…" : "Continue"}
        </Button>
      </DialogActions>
    </form>
  );
}
