/** Displays a shared secret with copy and rotate buttons. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { TimeUntil } from "../../ui/relative-time.tsx";
import styles from "./page.module.css";

interface Props {
  secret: string;
  /** When the previous secret expires. */
  previousExpiresAt: string | null | undefined;
  purpose: string;
  rotate: () => Promise<unknown>;
}

export function SharedSecret({ secret, previousExpiresAt, purpose, rotate }: Props) {
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <small>{purpose}</small>
      <CopyBox text={secret} subject="the secret" />
      <div className={styles.buttons}>
        <Button small onClick={() => setConfirming(true)}>
          Rotate secret
        </Button>
        {previousExpiresAt && (
          <small>
            The previous secret expires <TimeUntil at={previousExpiresAt} />.
          </small>
        )}
      </div>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title="Rotate secret?"
        action="Rotate"
        onConfirm={rotate}
      >
        The current secret stays valid for 24 hours, so update your app before then. If it was exposed, rotate
        twice to revoke it immediately.
      </ConfirmDialog>
    </>
  );
}
