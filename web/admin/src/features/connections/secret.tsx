/** Displays a shared secret with copy and rotate buttons. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { Until } from "../../ui/time.tsx";
import styles from "./page.module.css";

interface Props {
  secret: string;
  /** When the previous secret expires. */
  oldUntil: string | null | undefined;
  purpose: string;
  renew: () => Promise<unknown>;
}

export function Secret({ secret, oldUntil, purpose, renew }: Props) {
  const [isAsked, setAsked] = useState(false);
  return (
    <>
      <small>{purpose}</small>
      <CopyBox text={secret} what="the secret" />
      <div className={styles.buttons}>
        <Button small onClick={() => setAsked(true)}>
          Rotate secret
        </Button>
        {oldUntil && (
          <small>
            The previous secret expires <Until at={oldUntil} />.
          </small>
        )}
      </div>
      <Confirm
        open={isAsked}
        onClose={() => setAsked(false)}
        title="Rotate secret?"
        action="Rotate"
        run={renew}
      >
        The current secret stays valid for 24 hours, so update your app before then. If it was exposed, rotate
        twice to revoke it immediately.
      </Confirm>
    </>
  );
}
