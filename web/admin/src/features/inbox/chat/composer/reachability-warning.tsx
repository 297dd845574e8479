/** Warns when a reply may not reach the customer, and offers ways to contact them directly. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { replyWarning } from "@deskbell/core/conversations/reachability.ts";
import { lacksConsent } from "@deskbell/core/conversations/strings.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./composer.module.css";

interface Props {
  conversation: Conversation;
  /** The draft reply. */
  text: string;
  onConsent: () => void;
}

export function ReachabilityWarning({ conversation, text, onConsent }: Props) {
  const { phone_uri: phoneUri, email_uri: emailUri } = conversation;
  const warning = replyWarning(conversation, text);
  if (!warning?.isUnreachable) {
    return warning && <p className={styles.hint}>{warning.text}</p>;
  }

  const { mustCall } = warning;
  const body = text && `?body=${encodeURIComponent(text)}`;
  return (
    <p className={styles.hint}>
      <span>
        <bdi>{customerName(conversation)}</bdi> {warning.text}
      </span>
      {phoneUri && mustCall && <a href={phoneUri}>Call them</a>}
      {lacksConsent(conversation) && (
        <OnlineOnlyButton small onClick={onConsent}>
          Customer agreed to texts…
        </OnlineOnlyButton>
      )}
      {phoneUri && !mustCall && <a href={`${phoneUri.replace("tel:", "sms:")}${body}`}>Text them yourself</a>}
      {emailUri && !phoneUri && <a href={`${emailUri}${body}`}>Email them yourself</a>}
    </p>
  );
}
