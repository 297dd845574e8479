/** Lists, adds, and removes the user's passkeys. */
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import type { Passkey } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Ago } from "../../ui/time.tsx";
import { havePasskeys } from "../../webauthn/passkeys.ts";
import { readAccountAgain } from "./account.ts";
import { AddPasskey } from "./add-passkey.tsx";
import styles from "./page.module.css";
import { passkeysQuery } from "./queries.ts";

export function Passkeys() {
  const read = useQuery(passkeysQuery);
  const [adding, setAdding] = useState(false);
  const passkeys = read.data?.passkeys ?? [];
  return (
    <Section
      title="Passkeys"
      anchor="passkeys"
      text="Log in with your fingerprint, face, or PIN instead of a password."
      actions={
        havePasskeys() && (
          <Button look="quiet" onClick={() => setAdding(true)}>
            Add a passkey
          </Button>
        )
      }
    >
      {!havePasskeys() && <Notice>Passkeys require HTTPS and a supported browser.</Notice>}
      {read.error && <Notice kind="bad">{read.error.message}</Notice>}
      {passkeys.length > 0 && (
        <ul className="lines">
          {passkeys.map((passkey) => (
            <Row key={passkey.id} passkey={passkey} />
          ))}
        </ul>
      )}
      <AddPasskey open={adding} onClose={() => setAdding(false)} />
    </Section>
  );
}

function Row({ passkey: { id, name, created_at, last_used_at } }: { passkey: Passkey }) {
  const [asked, setAsked] = useState(false);
  const remove = useMutation({
    mutationFn: () => api.DELETE("/api/v1/me/passkeys/{id}", { params: { path: { id } } }),
    onSuccess: () => Promise.all([queries.invalidateQueries(passkeysQuery), readAccountAgain()]),
  });
  return (
    <li className="flush">
      <span className={styles.what}>
        <bdi>{name}</bdi>
        <small>
          Added <Ago at={created_at} />
          {last_used_at ? (
            <>
              , last used <Ago at={last_used_at} />
            </>
          ) : (
            ", never used"
          )}
        </small>
      </span>
      <Button look="grey" onClick={() => setAsked(true)}>
        Remove <span className="unseen">passkey {name}</span>
      </Button>
      <Confirm
        open={asked}
        onClose={() => setAsked(false)}
        title={`Remove “${name}”?`}
        action="Remove"
        run={() => remove.mutateAsync()}
      >
        You won't be able to log in with this passkey. Delete it from your device's settings too.
      </Confirm>
    </li>
  );
}
