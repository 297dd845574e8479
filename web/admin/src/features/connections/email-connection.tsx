/** The email account's form and status, for both setup and Settings. */

import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { sendersQuery } from "../notifications/queries.ts";
import { AccountActions } from "./account-actions.tsx";
import { EmailForm } from "./email-form.tsx";
import styles from "./page.module.css";
import { connectionsQuery } from "./queries.ts";
import { refetchAll, waitForRestart } from "./restart.ts";
import { ServerSettings } from "./server-settings.tsx";

const VARIABLES = ["MAIL_URL=smtp://your-user:your-password@your-smtp-server:587", "MAIL_FROM=your-address"];

export function EmailConnection({ onSaved }: { onSaved?: () => void }) {
  const { editable, set_by, account } = useSuspenseQuery(connectionsQuery).data.email;
  const canEmail = useQuery(sendersQuery).data?.can_mail;
  const [isEditing, setEditing] = useState(false);

  if (isEditing) {
    return <EmailForm saved={account} onSaved={onSaved} onClose={() => setEditing(false)} />;
  }
  return (
    <div className={`stack ${styles.account}`}>
      {!editable && <ServerSettings setBy={set_by} missing={set_by && canEmail !== false ? [] : VARIABLES} />}
      {editable && !account && (
        <div>
          <Button onClick={() => setEditing(true)}>Connect email</Button>
        </div>
      )}
      {account && (
        <>
          <p>
            Email is sent from <b>{account.from}</b> through {account.host}.
          </p>
          <AccountActions
            name="email"
            consequence="Deskbell will stop emailing notifications, replies, and transcripts."
            onChange={() => setEditing(true)}
            onDisconnect={() =>
              waitForRestart(unwrap(api.DELETE("/api/v1/connections/email"))).then(refetchAll)
            }
          />
        </>
      )}
    </div>
  );
}
