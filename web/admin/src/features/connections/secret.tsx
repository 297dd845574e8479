/** A secret that another program shares, to be copied or replaced. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { Until } from "../../ui/time.tsx";
import styles from "./page.module.css";

interface Props {
  secret: string;
  /** Until when the one before holds too. */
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
          New secret
        </Button>
        {oldUntil && (
          <small>
            The one before ends <Until at={oldUntil} />.
          </small>
        )}
      </div>
      <Confirm
        open={isAsked}
        onClose={() => setAsked(false)}
        title="Make a new secret?"
        action="Make a new one"
        run={renew}
      >
        This one holds for 24 more hours. Put the new one in its place before then. If it has leaked, make a
        new one twice.
      </Confirm>
    </>
  );
}
