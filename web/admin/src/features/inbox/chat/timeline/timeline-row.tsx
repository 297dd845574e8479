/** Renders one item in a chat's timeline. User content is always rendered as text. */

import type { Conversation, Message, Note } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { describeChange } from "@deskbell/core/conversations/describe-change.ts";
import {
  isWordlessCall,
  replyAuthor,
  replyStatusLabel,
  wasTexted,
} from "@deskbell/core/conversations/strings.ts";
import type { Thread } from "@deskbell/core/live/thread.ts";
import { formatDayHeading, formatTime, formatTimeWithSeconds } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { lazy, memo, useState } from "react";
import { useMe } from "../../../../app/session.ts";
import { usersQuery } from "../../../../conversations/queries.ts";
import { useNowEverySecond } from "../../../../time/use-now.ts";
import { buttonClass } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { LazyBoundary, lazyImport } from "../../../../ui/lazy-import.tsx";
import { MenuButton, type MenuEntry } from "../../../../ui/menu-button.tsx";
import { Attachments } from "../../files/attachments.tsx";
import { LinkifiedText } from "./linkified-text.tsx";
import { summarizeDeliveries } from "./notice-summary.ts";
import { keepSummaryInView, NotifiedTeammates } from "./notified-teammates.tsx";
import { PendingReplyRow } from "./pending-reply.tsx";
import type { Removal, TimelineItem } from "./timeline-items.ts";
import styles from "./timeline-row.module.css";
import { useRemoveEntry } from "./use-remove-entry.ts";

const PostChatTimelineEntry = lazy(lazyImport(() => import("./post-chat-timeline-entry.tsx")));

interface Props {
  item: TimelineItem | undefined;
  /** The next message has the same author and shows the timestamp for both. */
  isContinued: boolean;
  conversation: Conversation;
  thread: Thread;
}

export const TimelineRow = memo(function TimelineRow({ item, isContinued, conversation, thread }: Props) {
  switch (item?.kind) {
    case "day":
      return <DayDivider at={item.at} />;
    case "message":
      if (item.message.automatic) {
        return <AutoReplyEntry message={item.message} />;
      }
      return (
        <MessageBubble
          message={item.message}
          removal={item.removal}
          isContinued={isContinued}
          conversation={conversation}
          thread={thread}
        />
      );
    case "pending":
      return <PendingReplyRow pending={item.pending} />;
    case "note":
      return <NoteEntry note={item.note} />;
    case "notices":
      return <NotifiedTeammates deliveries={item.deliveries} />;
    case "change":
      return <ChangeEntry item={item} />;
    case "updates":
      return <FoldedUpdates items={item.items} conversation={conversation} thread={thread} />;
    case "rating":
    case "transcript":
      return (
        <LazyBoundary>
          <PostChatTimelineEntry item={item} conversation={conversation} />
        </LazyBoundary>
      );
    default:
      return null;
  }
});

interface FoldedUpdatesProps extends Pick<Props, "conversation" | "thread"> {
  items: readonly TimelineItem[];
}

/** Shows the latest update, and expands to all of them. */
function FoldedUpdates({ items, ...chat }: FoldedUpdatesProps) {
  const [isOpen, setOpen] = useState(false);
  const latest = items.at(-1);
  const notices = latest?.kind === "notices" && summarizeDeliveries(latest.deliveries);

  return (
    <details
      className={styles.notified}
      onToggle={({ currentTarget, target }) => {
        if (target !== currentTarget) {
          return;
        }
        setOpen(currentTarget.open);
        keepSummaryInView(currentTarget);
      }}
    >
      <summary>
        {isOpen ? (
          `${items.length} updates`
        ) : (
          <span>
            {latest?.kind === "change" && <ChangeText item={latest} />}
            {notices && [notices.summary, notices.others].filter(Boolean).join(" · ")}
            {" · "}
            {items.length - 1} more {items.length > 2 ? "updates" : "update"}
          </span>
        )}
        <Icon name="next" size={16} />
      </summary>
      {isOpen &&
        items.map((item) => <TimelineRow key={item.key} item={item} isContinued={false} {...chat} />)}
    </details>
  );
}

function DayDivider({ at }: { at: string }) {
  return <p className={styles.day}>{formatDayHeading(at, useNowEverySecond())}</p>;
}

function AutoReplyEntry({ message: { body, created_at } }: { message: Message }) {
  return (
    <p className={styles.change}>
      Auto-reply: <bdi>{body}</bdi>
      <time dateTime={created_at}>{formatTime(created_at)}</time>
    </p>
  );
}

interface MessageBubbleProps {
  message: Message;
  removal: Removal | undefined;
  isContinued: boolean;
  conversation: Conversation;
  thread: Thread;
}

function MessageBubble({ message, removal, isContinued, conversation, thread }: MessageBubbleProps) {
  const me = useMe();
  const { author, agent, body, created_at, files, seq, via } = message;
  const isOutgoing = author === "agent";
  const senderName = isOutgoing ? replyAuthor(message, me.id) : customerName(conversation);
  const removeEntry = useRemoveEntry("message", message.user_id, { removingMessage: message });
  const removeMessage = !message.removed && !isWordlessCall(message) && removeEntry;

  // Don't show a delivery status until all files have uploaded.
  const hasProgress =
    seq === thread.lastSeq && !message.removed && !files?.some(({ state }) => state === "coming");
  // A new reply arrives before the conversation updates, so the status may still describe the previous reply.
  const progress = conversation.last_seq >= seq ? replyStatusLabel(conversation) : "Sent";

  // Whoever reads the chat later needs to know whether a removed gate code got out.
  const fate =
    isOutgoing && removal && (removal.was_received ? "Customer received it" : "Removed before it was seen");

  return (
    <div className={`${styles.message} ${isOutgoing ? styles.fromTeam : ""}`}>
      <p className="unseen">
        <bdi>{senderName}</bdi>
      </p>
      {body && (
        <div className={styles.withOptions}>
          <div className={message.removed ? `${styles.bubble} ${styles.removed}` : styles.bubble} dir="auto">
            <LinkifiedText text={body} />
          </div>
          {removeMessage && <OptionsMenu label="Message options" entry={removeMessage} />}
        </div>
      )}
      {files && (
        <Attachments
          files={files}
          ours={isOutgoing}
          removeMessage={removeMessage}
          from={senderName}
          stored={{ chat: conversation.id, seq, at: created_at }}
        />
      )}
      <p className={isContinued && !via && !fate ? "unseen" : styles.meta}>
        {isOutgoing && agent?.id !== me.id && <bdi aria-hidden="true">{`${senderName} · `}</bdi>}
        <time dateTime={created_at} title={formatTimeWithSeconds(created_at)}>
          {formatTime(created_at)}
        </time>
        {wasTexted(message) && <span> · by text</span>}
        {fate && <span> · {fate}</span>}
        {isOutgoing && hasProgress && <span> · {thread.seenByVisitor >= seq ? "Seen" : progress}</span>}
      </p>
    </div>
  );
}

function OptionsMenu({ label, entry }: { label: string; entry: MenuEntry }) {
  return (
    <MenuButton label={label} className={`${buttonClass("icon")} ${styles.options}`} entries={[[entry]]}>
      <Icon name="more" size={18} />
    </MenuButton>
  );
}

function NoteEntry({ note }: { note: Note }) {
  const removeNote = useRemoveEntry("note", note.author.id, { removingNote: note });

  return (
    <div className={styles.note}>
      <div className={styles.noteHead}>
        <Icon name="note" size={16} />
        <strong>
          <bdi>{note.author.name}</bdi>
        </strong>
        <span>internal note, {formatTime(note.created_at)}</span>
        {!note.removed && <OptionsMenu label="Note options" entry={removeNote} />}
      </div>
      <div className={styles.noteBody} dir="auto">
        <LinkifiedText text={note.body} />
      </div>
    </div>
  );
}

type Change = Extract<TimelineItem, { kind: "change" }>;

function ChangeEntry({ item }: { item: Change }) {
  return (
    <p className={styles.change}>
      <ChangeText item={item} />
      <time dateTime={item.at}>{formatTime(item.at)}</time>
    </p>
  );
}

function ChangeText({ item }: { item: Change }) {
  const { data: users = [] } = useQuery(usersQuery);
  const names = new Map(users.map(({ email, name }) => [email, name]));
  return <bdi>{describeChange(item.action, item.actor, item.detail, names)}</bdi>;
}
