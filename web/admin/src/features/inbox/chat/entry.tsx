/** One thing in the stream of a chat. Whatever people wrote is text. */
import { useQuery } from "@tanstack/react-query";
import { memo } from "react";
import type { Conversation, Message, Note } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { nameOf } from "../../../conversations/name.ts";
import { usersQuery } from "../../../conversations/queries.ts";
import { useEngine } from "../../../live/provider.tsx";
import type { Pending } from "../../../live/state.ts";
import type { Thread } from "../../../live/thread.ts";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { useNow } from "../clock.ts";
import { useDraft } from "../drafts.ts";
import { Files } from "../files/files.tsx";
import { day, exactTime, time } from "../time.ts";
import { changeOf, progressOf } from "../words.ts";
import styles from "./entry.module.css";
import { Linked } from "./linked.tsx";
import { Notices } from "./notices.tsx";
import type { Item } from "./stream.ts";

interface Props {
  item: Item | undefined;
  /** The same person writes on in the next one, which has the time for both. */
  isFollowed: boolean;
  conversation: Conversation;
  thread: Thread;
}

export const Entry = memo(function Entry({ item, isFollowed, conversation, thread }: Props) {
  switch (item?.kind) {
    case "day":
      return <Day at={item.at} />;
    case "message":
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
    default:
      return null;
  }
});

function Day({ at }: { at: string }) {
  return <p className={styles.day}>{day(at, useNow())}</p>;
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
      : (agent?.name ?? (by_link ? `${by_link} (by SMS)` : "By SMS"))
    : nameOf(conversation);
  // Nothing looks sent that has not arrived.
  const hasProgress = seq === thread.lastSeq && !files?.some(({ state }) => state === "coming");
  // A new answer is here before the conversation is, which still tells of the one before it.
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

/** An answer on its way, or one that did not get there. */
function Unsent({ pending }: { pending: Pending }) {
  const engine = useEngine();
  const { clientId, conversationId, body, files, phase, reason } = pending;
  const { draft, write } = useDraft(conversationId, "reply");
  const retry = () => engine.dispatch({ type: "retried", clientId });
  const edit = () => {
    write([body, draft.text].filter(Boolean).join("\n\n"));
    engine.dispatch({ type: "discarded", clientId });
    document.getElementById("composer")?.focus();
  };
  const failed = phase === "unsent" || phase === "refused";
  return (
    <div className={`${styles.message} ${styles.ours}`} data-phase={phase}>
      {body && (
        <div className={styles.bubble} dir="auto">
          {body}
        </div>
      )}
      {files && <Files files={files.map((file) => ({ ...file, state: "coming" }))} ours from="You" />}
      {failed ? (
        <div className={styles.failed} role="alert">
          <span>
            {phase === "refused" ? `Not sent: ${reason}` : "Not sent yet. It is tried again by itself."}
          </span>
          <span>
            <Button small look="quiet" onClick={retry}>
              Retry
            </Button>
            <Button small look="quiet" onClick={edit}>
              Edit
            </Button>
          </span>
        </div>
      ) : (
        <p className={styles.meta}>Sending…</p>
      )}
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
