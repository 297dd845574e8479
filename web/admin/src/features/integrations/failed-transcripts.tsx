/** Lists recent transcript emails that failed to send. */

import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { formatDueTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useNow } from "../../time/use-now.ts";
import styles from "./page.module.css";
import { failedEmailsQuery } from "./queries.ts";
import { ResendButton } from "./resend-button.tsx";

export function FailedTranscripts() {
  const { data: emails = [] } = useQuery(failedEmailsQuery);
  const now = useNow();
  if (emails.length === 0) {
    return null;
  }

  return (
    <div>
      <h3>Failed transcript emails</h3>
      <ul className="lines" aria-label="Failed transcript emails">
        {emails.map(({ id, created_at, conversation_id, customer_name, address, last_error }) => (
          <li key={id} className="flush">
            <span className={`row-text ${styles.summary}`}>
              <span>
                {formatDueTime(created_at, now)}{" "}
                {conversation_id && (
                  <Link to="/inbox/$id" params={{ id: conversation_id }}>
                    Chat with <bdi>{customerName({ id: conversation_id, name: customer_name ?? null })}</bdi>
                  </Link>
                )}{" "}
                to <bdi>{address}</bdi>
              </span>
              <small className={styles.bad}>{last_error}</small>
            </span>
            <ResendButton id={id} label={`to ${address}`} />
          </li>
        ))}
      </ul>
    </div>
  );
}
