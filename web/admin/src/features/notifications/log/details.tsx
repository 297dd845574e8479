/** Full details of a delivery: recipient, timestamps, and each provider request. */
import { exactly } from "../../../ui/when.ts";
import { useWritten } from "../number.ts";
import type { Attempt, Delivery } from "../types.ts";
import { goesOutAt } from "../waiting.ts";
import { isPush, isText } from "../way.ts";
import { addressee, counted, stepTitle } from "../words.ts";
import styles from "./details.module.css";
import { resent } from "./when.ts";

/** Shown until the provider reports a status of its own. */
const ATTEMPT_WORDS: Record<NonNullable<Attempt["outcome"]>, string> = {
  accepted: "accepted",
  not_sent: "couldn't connect to the provider",
  rate_limited: "rate limited",
  rejected: "rejected",
  ambiguous: "unclear response",
  interrupted: "interrupted",
  simulated: "logged only",
};

export function Details({ delivery }: { delivery: Delivery }) {
  const written = useWritten();
  const { recipient, created_at, updated_at, code, resend, attempts } = delivery;
  const later = goesOutAt(delivery);
  const facts = [
    `Created ${exactly(created_at)}`,
    `${stepTitle(delivery)} ${exactly(updated_at)}`,
    later && `Scheduled for ${exactly(later)}`,
    resend && attempts.length > 1 && `Resent: ${resent(resend)}`,
    code && `code ${code}`,
    attempts.length === 0 && "No delivery attempts.",
  ];
  return (
    <div className={styles.details}>
      <p>
        <bdi>{addressee(delivery)}</bdi>{" "}
        {recipient && !isPush(delivery) && <small dir="ltr">{written(recipient.phone)}</small>}
      </p>
      <small>{joined(facts)}</small>
      {attempts.length > 0 && (
        <ol aria-label="Attempts">
          {attempts.map((attempt) => (
            <li key={attempt.id}>
              <small>{attemptWords(attempt, isText(delivery))}</small>
              {attempt.text && (
                <p className={styles.text}>
                  <bdi>{attempt.text}</bdi>
                </p>
              )}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

function attemptWords(
  { number, started_at, segments, status, outcome, code, sid }: Attempt,
  byText: boolean,
) {
  return joined([
    `Attempt ${number}`,
    exactly(started_at),
    byText && `counts as ${counted(segments, "text")}`,
    status ?? (outcome ? ATTEMPT_WORDS[outcome] : "no response yet"),
    code && `code ${code}`,
    sid,
  ]);
}

function joined(parts: readonly unknown[]): string {
  return parts.filter(Boolean).join(" · ");
}
