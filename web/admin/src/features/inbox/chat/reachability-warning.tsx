/** Warns when a reply may not reach the customer, and offers ways to contact them directly. */
import type { Conversation } from "../../../api/types.ts";
import { customerName } from "../../../conversations/customer-name.ts";
import { nextReplyChannel, undeliveredLabel } from "../strings.ts";
import styles from "./composer.module.css";
import { OnlineOnlyButton } from "./online-only-button.tsx";

interface Props {
  conversation: Conversation;
  /** The draft reply. */
  text: string;
  onConsent: () => void;
}

export function ReachabilityWarning({ conversation, text, onConsent }: Props) {
  const { status, blocked, reach, visitor_left_at, phone_uri: phoneUri, email_uri: emailUri } = conversation;
  if (status === "closed")
    return (
      <p className={styles.hint}>
        {blocked
          ? "This chat is blocked and won't notify anyone. Replying unblocks it."
          : "This chat is closed. Replying reopens it."}
      </p>
    );
  const { next } = reach;
  if (next?.by === "text" && [...text.trim()].length > next.max_chars)
    return (
      <p className={styles.hint}>
        Texts include only the first {next.max_chars} characters, with a link to the rest.
      </p>
    );
  if (next?.text_only && !undeliveredLabel(conversation))
    return (
      <p className={styles.hint}>
        {next.by
          ? "This number has texted or called you, so replies go by text and are hidden on the website."
          : `Replies can only go by text, and can't be delivered. ${next.why}`}
      </p>
    );
  // A chat that began with a text, call, or form has no website to leave.
  const hasNoWidget = !!(phoneUri || emailUri) && !conversation.visitor_online && !visitor_left_at;
  if (
    !(visitor_left_at || hasNoWidget) ||
    reach.state === "night" ||
    undeliveredLabel(conversation) ||
    nextReplyChannel(conversation)
  )
    return null;
  const { why } = next ?? reach;
  const mustCall = ["silenced", "no_consent", "not_textable", "bad_number"].includes(next?.reason ?? "");
  const body = text && `?body=${encodeURIComponent(text)}`;
  return (
    <p className={styles.hint}>
      <span>
        <bdi>{customerName(conversation)}</bdi>{" "}
        {hasNoWidget ? "won't get a reply from here" : "has left the website"}
        {phoneUri || emailUri ? "." : " and will see your reply if they return."}
        {why && ` ${why}`}
      </span>
      {phoneUri && mustCall && <a href={phoneUri}>Call them</a>}
      {next?.reason === "no_consent" && (
        <OnlineOnlyButton small onClick={onConsent}>
          Customer agreed to texts…
        </OnlineOnlyButton>
      )}
      {phoneUri && !mustCall && <a href={`${phoneUri.replace("tel:", "sms:")}${body}`}>Text them yourself</a>}
      {emailUri && !phoneUri && <a href={`${emailUri}${body}`}>Email them yourself</a>}
    </p>
  );
}
