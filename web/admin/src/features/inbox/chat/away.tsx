/** Says that the customer has left the website, and how an answer gets to them: by text or mail from here, or by hand. */
import type { Conversation } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { nextWay, notReached } from "../words.ts";
import styles from "./composer.module.css";

interface Props {
  conversation: Conversation;
  /** What was written so far. */
  text: string;
}

export function Away({ conversation, text }: Props) {
  const { reach, visitor_left_at, phone_uri: call, email_uri: mail } = conversation;
  if (!visitor_left_at || reach.state === "night" || notReached(conversation)) return null;
  const way = nextWay(conversation);
  if (way)
    return (
      <p className={styles.away}>
        <span>
          <bdi>{nameOf(conversation)}</bdi> has left the website. Your answer goes to them by {way}.
        </span>
      </p>
    );
  const body = text && `?body=${encodeURIComponent(text)}`;
  return (
    <p className={styles.away}>
      <span>
        <bdi>{nameOf(conversation)}</bdi> has left the website
        {call || mail ? "." : " and sees an answer when they come back."}
        {reach.why && ` ${reach.why}`}
      </span>
      {call && <a href={`${call.replace("tel:", "sms:")}${body}`}>Text</a>}
      {call && <a href={call}>Call</a>}
      {mail && !call && <a href={`${mail}${body}`}>Mail</a>}
    </p>
  );
}
