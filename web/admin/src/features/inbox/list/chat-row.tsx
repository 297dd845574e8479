/** A chat in the list: who, since when they wait, what was said last, who has it. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { memo } from "react";
import type { Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { nameOf } from "../../../conversations/name.ts";
import { useLive } from "../../../live/provider.tsx";
import type { Pending } from "../../../live/state.ts";
import { Avatar } from "../../../ui/avatar.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { settingsQuery } from "../../notifications/data.ts";
import { useNow } from "../clock.ts";
import { useHasDraft } from "../drafts.ts";
import { waited, when } from "../time.ts";
import { handedTo, keeperOf, notReached } from "../words.ts";
import styles from "./chat-row.module.css";
import { rowOf } from "./use-way-back.ts";

const ON_ITS_WAY: ReadonlySet<Pending["phase"]> = new Set(["sending", "elsewhere"]);

interface Props {
  conversation: Conversation;
  open: boolean;
}

export const ChatRow = memo(function ChatRow({ conversation, open }: Props) {
  const { id, preview, last_seq, seen_by_agent = 0, status, urgent_since } = conversation;
  const handOver = handedTo(useMe().id, conversation);
  const unread =
    handOver || (status !== "closed" && preview?.author === "visitor" && last_seq > seen_by_agent);
  return (
    <Link
      id={rowOf(id)}
      to="/inbox/$id"
      params={{ id }}
      search={true}
      className={styles.row}
      aria-current={open ? "true" : undefined}
      data-unread={unread ? "" : undefined}
      preload={false}
    >
      <span className={styles.head}>
        <bdi className={styles.name}>{nameOf(conversation)}</bdi>
        {urgent_since && <Badge tone="bad">Urgent</Badge>}
        {conversation.blocked && <Badge>Blocked</Badge>}
        {handOver && <Badge>{`From ${handOver.by.name}`}</Badge>}
        <Since conversation={conversation} />
      </span>
      <span className={styles.said}>
        <Typing id={id} />
        <Preview conversation={conversation} />
        <Marks conversation={conversation} />
      </span>
    </Link>
  );
});

function Preview({ conversation }: { conversation: Conversation }) {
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
  const trouble = notReached(conversation);
  if (trouble) return <span className={styles.notReached}>{trouble}</span>;
  return (
    <span className={styles.preview} dir="auto">
      {preview?.by && (
        <span className={styles.us}>
          {preview.by === me.name ? "You" : <span dir="auto">{preview.by}</span>}
          {": "}
        </span>
      )}
      {preview?.body ?? ""}
    </span>
  );
}

function Since({ conversation }: { conversation: Conversation }) {
  const now = useNow();
  const { data: settings } = useQuery(settingsQuery);
  const { waiting_since, last_message_at } = conversation;
  if (waiting_since) {
    const late = settings && now - Date.parse(waiting_since) >= settings.unassigned_after_s * 1_000;
    return (
      <span className={styles.waiting} data-late={late ? "" : undefined} title="Waiting for an answer">
        <span className="unseen">waiting for </span>
        {waited(waiting_since, now)}
      </span>
    );
  }
  return <time className={styles.when}>{when(last_message_at, now)}</time>;
}

function Typing({ id }: { id: string }) {
  const typing = useLive((state) => state.threads[id]?.visitorTypes ?? false);
  return typing ? <span className={styles.typing}>writing…</span> : null;
}

function Marks({ conversation }: { conversation: Conversation }) {
  const { id, assignee } = conversation;
  const me = useMe();
  const keeper = keeperOf(conversation);
  const isMine = assignee?.id === me.id;
  const draft = useHasDraft(id);
  const unsent = useLive((state) =>
    state.outbox.some((one) => one.conversationId === id && !ON_ITS_WAY.has(one.phase)),
  );
  return (
    <span className={styles.marks}>
      {unsent && <Badge tone="bad">Not sent</Badge>}
      {draft && <Badge>Draft</Badge>}
      {keeper && (
        <span title={isMine ? "You have it" : `${keeper} has it`}>
          <Avatar name={keeper} small />
          <span className="unseen">{isMine ? "yours" : `with ${keeper}`}</span>
        </span>
      )}
    </span>
  );
}
