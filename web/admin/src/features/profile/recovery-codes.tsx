/** Shows two-factor recovery codes to copy or print. */
import type { Me } from "@deskbell/core/api/types.ts";
import { Button } from "../../ui/button.tsx";
import { CopyButton } from "../../ui/clipboard.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import styles from "./page.module.css";
import "./print.css";

interface Props {
  me: Me;
  codes: readonly string[];
  onDone: () => void;
}

export function RecoveryCodes({ me, codes, onDone }: Props) {
  return (
    <>
      <p>
        If you lose access to your authenticator app, use a recovery code to log in. Each code works once.
        Save them in a password manager or print them.
      </p>
      <div data-print>
        <p className={styles.printOnly}>Deskbell recovery codes for {me.email}. Each code works once.</p>
        <ul className={styles.codes}>
          {codes.map((code) => (
            <li key={code}>{code}</li>
          ))}
        </ul>
      </div>
      <div className={styles.row}>
        <CopyButton text={codes.join("\n")} subject="recovery codes" />
        <Button icon="print" onClick={() => window.print()}>
          Print
        </Button>
      </div>
      <p>
        <b>You won't see these codes again.</b>
      </p>
      <DialogActions>
        <Button variant="primary" onClick={onDone}>
          I've saved my codes
        </Button>
      </DialogActions>
    </>
  );
}
