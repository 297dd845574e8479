/** A chat list row: customer, wait time, last message, and assignee. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { memo } from "react";
import type { Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { nameOf } from "../../../conversations/name.ts";
import { waitingIn } from "../../../live/outbox.ts";
import { useLive } from "../../../live/provider.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { Offered } from "../../duty/offered.tsx";
import { settingsQuery } from "../../notifications/data.ts";
import { useNow } from "../clock.ts";
import { useHasDraft } from "../drafts.ts";
import { useHasChosen } from "../files/use-kept-files.ts";
import { useFollowUp } from "../follow-up.ts";
import { due, waited, when } from "../time.ts";
import { handedTo, insteadOfPreview, keeperOf, notReached } from "../words.ts";
import styles from "./chat-row.module.css";
import { rowOf } from "./use-way-back.ts";

interface Props {
  conversation: Conversation;
  open: boolean;
}

export const ChatRow = memo(function ChatRow({ conversation, open }: Props) {
  const { id, waiting_since } = conversation;
  const isHandedOver = handedTo(useMe().id, conversation) !== undefined;
  const { dueAt } = useFollowUp(id);
  const isDue = useNow((now) => Number(dueAt !== undefined && Date.parse(dueAt) <= now)) === 1;
  return (
    <Link
      id={rowOf(id)}
      to="/inbox/$id"
      params={{ id }}
      search={true}
      className={styles.row}
      aria-current={open ? "true" : undefined}
      data-waits={waiting_since || isHandedOver ? "" : undefined}
      data-urgent={conversation.urgent_since ? "" : undefined}
      preload={false}
    >
      <span className={styles.line}>
        <bdi className={styles.name}>{nameOf(conversation)}</bdi>
        {conversation.offer && <Offered offer={conversation.offer} />}
        <Since conversation={conversation} followUp={dueAt} />
      </span>
      <span className={styles.line}>
        <Preview conversation={conversation} />
        {isDue && <Badge tone="accent">Reminder</Badge>}
        <Marks conversation={conversation} />
      </span>
    </Link>
  );
});

function Preview({ conversation }: { conversation: Conversation }) {
  const isWriting = useLive((state) => state.threads[conversation.id]?.visitorTypes ?? false);
  const me = useMe();
  const { preview, hit } = conversation;
  if (hit)
    return (
      <span className={styles.preview} dir="auto">
        {hit.in_note && "Note: "}
        {hit.before}
        <mark>{hit.found}</mark>
        {hit.after}
      </span>
    );
  if (isWriting) return <span className={styles.preview}>Typing…</span>;
  const trouble = insteadOfPreview(conversation);
  if (trouble) return <span className={styles.notReached}>{trouble}</span>;
  return (
    <span className={styles.preview} dir="auto">
      {preview?.by && (
        <span>
          {preview.by === me.name ? "You" : <span dir="auto">{preview.by}</span>}
          {": "}
        </span>
      )}
      {preview?.body ?? ""}
    </span>
  );
}

function Since({ conversation, followUp }: { conversation: Conversation; followUp: string | undefined }) {
  const now = useNow();
  const { data: settings } = useQuery(settingsQuery);
  const { waiting_since, last_message_at } = conversation;
  if (!waiting_since) return <small>{followUp ? due(followUp, now) : when(last_message_at, now)}</small>;
  const late = settings && now - Date.parse(waiting_since) >= settings.unassigned_after_s * 1_000;
  return (
    <small data-late={late ? "" : undefined}>
      <span className="unseen">waiting for </span>
      {waited(waiting_since, now)}
    </small>
  );
}

function Marks({ conversation }: { conversation: Conversation }) {
  const { id, assignee, urgent_since, waiting_since, blocked, rating } = conversation;
  const me = useMe();
  const handOver = handedTo(me.id, conversation);
  const keeper = assignee?.id === me.id ? "You" : keeperOf(conversation)?.split(" ")[0];
  const draft = useHasDraft(id);
  const hasFiles = useHasChosen(id);
  const unsent = useLive((state) =>
    state.outbox.some((one) => one.conversationId === id && one.phase === "refused"),
  );
  const waiting = useLive((state) => waitingIn(state, id).length);
  const trouble = !insteadOfPreview(conversation) && notReached(conversation)?.split(":")[0];
  return (
    <>
      {trouble && <Badge tone="bad">{trouble}</Badge>}
      {unsent && <Badge tone="bad">Not sent</Badge>}
      {waiting > 0 && (
        <Badge tone="notice">{waiting > 1 ? `${waiting} replies pending` : "1 reply pending"}</Badge>
      )}
      {(draft || hasFiles) && <Badge>Draft</Badge>}
      {rating?.rating === "bad" && <Badge tone="notice">Not helpful</Badge>}
      {blocked && <Badge>Blocked</Badge>}
      {handOver && <Badge tone="accent">{`From ${handOver.by.name.split(" ")[0]}`}</Badge>}
      {!handOver && waiting_since && keeper && (
        <Badge>
          <span className="unseen">assigned to </span>
          {keeper}
        </Badge>
      )}
      {urgent_since && <Badge tone="urgent">Urgent</Badge>}
    </>
  );
}
