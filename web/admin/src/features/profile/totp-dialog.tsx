/** TOTP setup: shows the secret, verifies a code, then shows the recovery codes once. */

import type { Me, TotpSecret } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Dialog, DialogActions, FormActions } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import styles from "./page.module.css";
import { QrCode } from "./qr-code.tsx";
import { RecoveryCodes } from "./recovery-codes.tsx";
import { refetchAccount } from "./refetch-account.ts";

interface Props {
  me: Me;
  open: boolean;
  onClose: () => void;
}

export function TotpDialog({ me, open, onClose }: Props) {
  const [codes, setCodes] = useState<readonly string[] | null>(null);
  const close = () => {
    setCodes(null);
    onClose();
  };

  return (
    <Dialog
      open={open}
      sticky={codes !== null}
      onClose={close}
      title={codes ? "Your recovery codes" : "Set up two-factor authentication"}
    >
      {codes ? (
        <RecoveryCodes me={me} codes={codes} onDone={close} />
      ) : (
        <TotpSetup onCodes={setCodes} onCancel={close} />
      )}
    </Dialog>
  );
}

interface TotpSetupProps {
  onCodes: (codes: readonly string[]) => void;
  onCancel: () => void;
}

function TotpSetup({ onCodes, onCancel }: TotpSetupProps) {
  const {
    mutate: begin,
    data: secret,
    error,
  } = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/me/totp")),
  });
  useEffect(() => begin(), [begin]);

  if (error) {
    return (
      <>
        <Notice kind="bad">{error.message}</Notice>
        <DialogActions>
          <Button onClick={() => begin()}>Try again</Button>
        </DialogActions>
      </>
    );
  }
  return secret ? (
    <VerifyCodeForm secret={secret} onCodes={onCodes} onCancel={onCancel} />
  ) : (
    <Spinner label="Generating setup key…" />
  );
}

function VerifyCodeForm({ secret, onCodes, onCancel }: TotpSetupProps & { secret: TotpSecret }) {
  const [code, setCode] = useState("");

  const confirm = useMutation({
    mutationFn: () =>
      unwrap(api.POST("/api/v1/me/totp/confirm", { body: { code: code.replace(/\s/g, "") } })),
    onSuccess: async ({ recovery_codes }) => {
      onCodes(recovery_codes);
      await refetchAccount();
    },
  });

  const errors = { code: validateRequired(code, "Enter the 6-digit code from your app.") };
  const { form, field, formError } = useForm(errors, confirm.error, confirm.mutate);

  return (
    <form className="stack" {...form}>
      <ol className={styles.steps}>
        <li>
          Scan this QR code with your authenticator app or password manager.
          <QrCode text={secret.otpauth_url} label="QR code for the authenticator app" className={styles.qr} />
          <details className={styles.secret}>
            <summary>Can't scan the code?</summary>
            <CopyBox text={formatSecret(secret.secret)} subject="setup key" />
          </details>
        </li>
        <li>
          <TextField
            label="Enter the code from your app"
            autoComplete="one-time-code"
            inputMode="numeric"
            required
            maxLength={12}
            {...field("code", code, setCode)}
          />
        </li>
      </ol>
      {formError && <Notice kind="bad">{formError}</Notice>}
      <FormActions submitLabel="Turn on" busy={confirm.isPending} onCancel={onCancel} />
    </form>
  );
}

/** Groups of four are easier to type. */
function formatSecret(secret: string): string {
  return secret.match(/.{1,4}/g)?.join(" ") ?? secret;
}
