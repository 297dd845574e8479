/** Lists recent transcript emails that failed to send. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useNow } from "../../ui/time.tsx";
import { due } from "../inbox/time.ts";
import styles from "./page.module.css";
import { failedMailsQuery } from "./queries.ts";
import { SendAgain } from "./send-again.tsx";

export function FailedMails() {
  const { data: mails = [] } = useQuery(failedMailsQuery);
  const now = useNow();
  if (mails.length === 0) return null;
  return (
    <div>
      <h3>Failed transcript emails</h3>
      <ul className="lines" aria-label="Failed transcript emails">
        {mails.map(({ id, created_at, conversation_id, customer_name, address, last_error }) => (
          <li key={id} className="flush">
            <span className={styles.what}>
              <span>
                {due(created_at, now)}{" "}
                {conversation_id && (
                  <Link to="/inbox/$id" params={{ id: conversation_id }}>
                    Chat with <bdi>{customer_name ?? "a customer"}</bdi>
                  </Link>
                )}{" "}
                to <bdi>{address}</bdi>
              </span>
              <small className={styles.bad}>{last_error}</small>
            </span>
            <SendAgain id={id} what={`to ${address}`} />
          </li>
        ))}
      </ul>
    </div>
  );
}
