/** Timeline entries for ratings and emailed transcripts, which few chats have. */
import type { Conversation } from "../../../api/types.ts";
import { firstName } from "../../../conversations/name.ts";
import { isOnItsWay, type Outgoing } from "../../connections/outgoing.ts";
import { useNow } from "../clock.ts";
import { coming, time } from "../time.ts";
import styles from "./entry.module.css";
import type { Item } from "./stream.ts";

interface Props {
  item: Extract<Item, { kind: "rating" | "transcript" }>;
  conversation: Conversation;
}

export default function Afterwards({ item, conversation }: Props) {
  if (item.kind === "transcript") return <Transcript mail={item.transcript} />;
  const { rating, words, at } = item.rating;
  return (
    <p className={styles.change}>
      <span className={rating === "bad" ? styles.bad : undefined}>
        <bdi>{firstName(conversation.name) ?? "The customer"}</bdi>
        {rating === "bad" ? " rated this chat not helpful" : " rated this chat helpful"}
      </span>
      {words && (
        <>
          : <q dir="auto">{words}</q>
        </>
      )}
      <time dateTime={at}>{time(at)}</time>
    </p>
  );
}

function Transcript({ mail }: { mail: Outgoing }) {
  const now = useNow();
  const { event, address, state, next_at, last_at, last_error, created_at } = mail;
  const at = last_at ?? created_at;
  const again = next_at ? ` yet, retrying ${coming(next_at, now)}` : "";
  return (
    <p className={styles.change}>
      Transcript to <bdi>{address}</bdi>
      {event === "transcript.customer" && " (requested by the customer)"},{" "}
      {state === "done" || isOnItsWay(mail) ? (
        <span>{state === "done" ? "sent" : "sending"}</span>
      ) : (
        <span className={styles.bad}>
          not sent{again}. {last_error}
        </span>
      )}
      <time dateTime={at}>{time(at)}</time>
    </p>
  );
}
