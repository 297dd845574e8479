/** Lists, adds, and removes the user's passkeys. */

import type { Passkey } from "@deskbell/core/api/types.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { supportsPasskeys } from "../../webauthn/passkeys.ts";
import { AddPasskey } from "./add-passkey.tsx";
import { passkeysQuery } from "./queries.ts";
import { refetchAccount } from "./refetch-account.ts";

export function Passkeys() {
  const query = useQuery(passkeysQuery);
  const [adding, setAdding] = useState(false);
  const passkeys = query.data?.passkeys ?? [];

  return (
    <Section
      title="Passkeys"
      anchor="passkeys"
      text="Log in with your fingerprint, face, or PIN instead of a password."
      actions={
        supportsPasskeys() && (
          <Button variant="quiet" onClick={() => setAdding(true)}>
            Add a passkey
          </Button>
        )
      }
    >
      {!supportsPasskeys() && <Notice>Passkeys require HTTPS and a supported browser.</Notice>}
      {query.error && <Notice kind="bad">{query.error.message}</Notice>}
      {passkeys.length > 0 && (
        <ul className="lines">
          {passkeys.map((passkey) => (
            <PasskeyRow key={passkey.id} passkey={passkey} />
          ))}
        </ul>
      )}
      <AddPasskey open={adding} onClose={() => setAdding(false)} />
    </Section>
  );
}

function PasskeyRow({ passkey: { id, name, created_at, last_used_at } }: { passkey: Passkey }) {
  const [isConfirming, setConfirming] = useState(false);
  const remove = useMutation({
    mutationFn: () => api.DELETE("/api/v1/me/passkeys/{id}", { params: { path: { id } } }),
    onSuccess: () => Promise.all([queryClient.invalidateQueries(passkeysQuery), refetchAccount()]),
  });

  return (
    <li className="flush">
      <span className="row-text">
        <bdi>{name}</bdi>
        <small>
          Added <TimeAgo at={created_at} />
          {last_used_at ? (
            <>
              , last used <TimeAgo at={last_used_at} />
            </>
          ) : (
            ", never used"
          )}
        </small>
      </span>
      <Button variant="gray" onClick={() => setConfirming(true)}>
        Remove <span className="unseen">passkey {name}</span>
      </Button>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title={`Remove “${name}”?`}
        action="Remove"
        onConfirm={() => remove.mutateAsync()}
      >
        You won't be able to log in with this passkey. Delete it from your device's settings too.
      </ConfirmDialog>
    </li>
  );
}
