/** One text or mail of the log, and behind it each request to the provider. */
import { Link } from "@tanstack/react-router";
import { useId } from "react";
import { Badge } from "../../../ui/badge.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { exactly } from "../../../ui/when.ts";
import { Explained } from "../explained.tsx";
import { KINDS } from "../kinds.ts";
import type { Delivery } from "../types.ts";
import { goesOutAt } from "../waiting.ts";
import { isForCustomer, isMail } from "../way.ts";
import { ATTEMPT_WORDS, counted, readable, STEP_WORDS } from "../words.ts";
import styles from "./entry.module.css";
import { Settle } from "./settle.tsx";
import { resent, when } from "./when.ts";

interface Props {
  delivery: Delivery;
  open: boolean;
  onToggle: () => void;
}

export function Entry({ delivery, open, onToggle }: Props) {
  const id = useId();
  const { created_at, kind, step, explanation } = delivery;
  const { title, tone } = STEP_WORDS[step];
  const later = goesOutAt(delivery);
  const why = [later && `Goes out ${when(later, Date.now())}`, explanation?.title].filter(Boolean).join(": ");
  return (
    <article className={styles.entry}>
      <button
        type="button"
        className={styles.head}
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        onClick={onToggle}
      >
        <time className={styles.time} dateTime={created_at} title={exactly(created_at)}>
          {when(created_at, Date.now())}
        </time>
        <span className={styles.who}>
          <bdi>{whoOf(delivery)}</bdi>
          <span className={styles.kind}>
            {KINDS[kind].title}
            {isMail(delivery) && ", by mail"}
          </span>
        </span>
        <span className={styles.outcome}>
          <Badge tone={tone}>{title}</Badge>
        </span>
        {why && !open && <span className={styles.why}>{why}</span>}
        <span className={styles.turn} data-open={open}>
          <Icon name="down" size={18} />
        </span>
      </button>
      {open && (
        <div id={id} className={styles.body}>
          <Explained delivery={delivery} />
          <Settle delivery={delivery} />
          <Facts delivery={delivery} />
          <Attempts delivery={delivery} />
        </div>
      )}
    </article>
  );
}

/** Customers choose their own name, which may be that of a colleague. */
function whoOf(delivery: Delivery): string {
  const { recipient } = delivery;
  if (!isForCustomer(delivery)) return recipient?.name ?? "Nobody";
  return recipient?.name ? `Customer: ${recipient.name}` : "Customer";
}

function Facts({ delivery }: { delivery: Delivery }) {
  const { recipient, conversation_id, created_at, updated_at, resend, provider, attempts } = delivery;
  const later = goesOutAt(delivery);
  return (
    <dl className={styles.facts}>
      {recipient && (
        <div>
          <dt>{isMail(delivery) ? "Email" : "Number"}</dt>
          <dd dir="ltr">{readable(recipient.phone)}</dd>
        </div>
      )}
      <div>
        <dt>Came up</dt>
        <dd>{exactly(created_at)}</dd>
      </div>
      <div>
        <dt>{STEP_WORDS[delivery.step].title}</dt>
        <dd>{exactly(updated_at)}</dd>
      </div>
      {later && (
        <div>
          <dt>Goes out</dt>
          <dd>{exactly(later)}</dd>
        </div>
      )}
      {provider === "dry_run" && (
        <div>
          <dt>Provider</dt>
          <dd>None: a dry run</dd>
        </div>
      )}
      {resend && attempts.length > 1 && (
        <div>
          <dt>Sent once more</dt>
          <dd>{resent(resend)}</dd>
        </div>
      )}
      {conversation_id && (
        <div>
          <dt>Chat</dt>
          <dd>
            <Link to="/inbox/$id" params={{ id: conversation_id }}>
              Open the chat
            </Link>
          </dd>
        </div>
      )}
    </dl>
  );
}

function Attempts({ delivery }: { delivery: Delivery }) {
  const { attempts } = delivery;
  if (attempts.length === 0) return <p className={styles.none}>Nothing was handed to the provider.</p>;
  return (
    <ol className={styles.attempts} aria-label="Attempts">
      {attempts.map((attempt) => (
        <li key={attempt.id}>
          <p>
            <strong>Attempt {attempt.number}</strong> · {exactly(attempt.started_at)}
            {!isMail(delivery) && ` · ${counted(attempt.segments, "segment")}`}
          </p>
          <p className={styles.small}>
            {[
              attempt.status ?? (attempt.outcome ? ATTEMPT_WORDS[attempt.outcome] : "no answer yet"),
              attempt.code && `code ${attempt.code}`,
              attempt.sid,
            ]
              .filter(Boolean)
              .join(" · ")}
          </p>
          {attempt.text && (
            <p className={styles.text}>
              <bdi>{attempt.text}</bdi>
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}
