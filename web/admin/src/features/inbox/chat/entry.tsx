/** Renders one item in a chat's timeline. User content is always rendered as text. */
import { useQuery } from "@tanstack/react-query";
import { lazy, memo } from "react";
import type { Conversation, Message, Note } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { nameOf } from "../../../conversations/name.ts";
import { usersQuery } from "../../../conversations/queries.ts";
import type { Thread } from "../../../live/thread.ts";
import { Icon } from "../../../ui/icon.tsx";
import { Late, part } from "../../../ui/part.tsx";
import { useNow } from "../clock.ts";
import { Files } from "../files/files.tsx";
import { day, exactTime, time } from "../time.ts";
import { progressOf } from "../words.ts";
import { changeOf } from "./change.ts";
import styles from "./entry.module.css";
import { Linked } from "./linked.tsx";
import { Notices } from "./notices.tsx";
import type { Item } from "./stream.ts";
import { Unsent } from "./unsent.tsx";

const Afterwards = lazy(part(() => import("./afterwards.tsx")));

interface Props {
  item: Item | undefined;
  /** The next message has the same author and shows the timestamp for both. */
  isFollowed: boolean;
  conversation: Conversation;
  thread: Thread;
}

export const Entry = memo(function Entry({ item, isFollowed, conversation, thread }: Props) {
  switch (item?.kind) {
    case "day":
      return <Day at={item.at} />;
    case "message":
      if (item.message.automatic) return <Automatic message={item.message} />;
      return (
        <Bubble message={item.message} isFollowed={isFollowed} conversation={conversation} thread={thread} />
      );
    case "pending":
      return <Unsent pending={item.pending} />;
    case "note":
      return <NoteEntry note={item.note} />;
    case "notices":
      return <Notices deliveries={item.deliveries} />;
    case "change":
      return <Change item={item} />;
    case "rating":
    case "transcript":
      return (
        <Late>
          <Afterwards item={item} conversation={conversation} />
        </Late>
      );
    default:
      return null;
  }
});

function Day({ at }: { at: string }) {
  return <p className={styles.day}>{day(at, useNow())}</p>;
}

function Automatic({ message: { body, created_at } }: { message: Message }) {
  return (
    <p className={styles.change}>
      Auto-reply: <bdi>{body}</bdi>
      <time dateTime={created_at}>{time(created_at)}</time>
    </p>
  );
}

interface BubbleProps {
  message: Message;
  isFollowed: boolean;
  conversation: Conversation;
  thread: Thread;
}

function Bubble({ message, isFollowed, conversation, thread }: BubbleProps) {
  const me = useMe();
  const { author, agent, by_link, body, created_at, files, seq, via } = message;
  const ours = author === "agent";
  const who = ours
    ? agent?.id === me.id
      ? "You"
      : (agent?.name ?? (by_link ? `${by_link} (by text)` : "By text"))
    : nameOf(conversation);
  // Don't show a delivery status until all files have uploaded.
  const hasProgress = seq === thread.lastSeq && !files?.some(({ state }) => state === "coming");
  // A new reply arrives before the conversation updates, so the status may still describe the previous reply.
  const progress = conversation.last_seq >= seq ? progressOf(conversation) : "Sent";
  return (
    <div className={`${styles.message} ${ours ? styles.ours : ""}`}>
      <p className="unseen">
        <bdi>{who}</bdi>
      </p>
      {body && (
        <div className={styles.bubble} dir="auto">
          <Linked text={body} />
        </div>
      )}
      {files && (
        <Files files={files} ours={ours} from={who} stored={{ chat: conversation.id, seq, at: created_at }} />
      )}
      <p className={isFollowed && !via ? "unseen" : styles.meta}>
        {ours && agent?.id !== me.id && <bdi aria-hidden="true">{`${who} · `}</bdi>}
        <time dateTime={created_at} title={exactTime(created_at)}>
          {time(created_at)}
        </time>
        {via === "text" && <span> · by text</span>}
        {ours && hasProgress && <span> · {thread.seenByVisitor >= seq ? "Seen" : progress}</span>}
      </p>
    </div>
  );
}

function NoteEntry({ note }: { note: Note }) {
  return (
    <div className={styles.note}>
      <p className={styles.noteHead}>
        <Icon name="note" size={16} />
        <strong>
          <bdi>{note.author.name}</bdi>
        </strong>
        <span>internal note, {time(note.created_at)}</span>
      </p>
      <div className={styles.noteBody} dir="auto">
        <Linked text={note.body} />
      </div>
    </div>
  );
}

function Change({ item }: { item: Extract<Item, { kind: "change" }> }) {
  const { data: users = [] } = useQuery(usersQuery);
  const names = new Map(users.map(({ email, name }) => [email, name]));
  return (
    <p className={styles.change}>
      <bdi>{changeOf(item.action, item.actor, item.detail, names)}</bdi>
      <time dateTime={item.at}>{time(item.at)}</time>
    </p>
  );
}
