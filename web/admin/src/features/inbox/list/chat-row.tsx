/** A chat list row: customer, wait time, last message, and assignee. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { OUTCOME_LABELS } from "@deskbell/core/conversations/outcomes.ts";
import {
  assigneeName,
  matchPrefix,
  previewWarning,
  undeliveredLabel,
  unseenAssignment,
} from "@deskbell/core/conversations/strings.ts";
import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import { formatDueTime, formatRelativeTime, formatWaitTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { memo } from "react";
import { useMe } from "../../../app/session.ts";
import { useLive } from "../../../live/provider.tsx";
import { useNowEverySecond } from "../../../time/use-now.ts";
import { Badge } from "../../../ui/badge.tsx";
import { settingsQuery } from "../../notifications/queries.ts";
import { ChatOfferBadge } from "../../on-call/chat-offer-badge.tsx";
import { useHasDraft } from "../drafts.ts";
import { useHasDraftAttachments } from "../files/use-file-store.ts";
import { matchHash } from "../match-link.ts";
import { useFollowUp } from "../use-follow-up.ts";
import styles from "./chat-row.module.css";
import { rowElementId } from "./use-restore-focus.ts";

interface Props {
  conversation: Conversation;
  open: boolean;
}

export const ChatRow = memo(function ChatRow({ conversation, open }: Props) {
  const { id, waiting_since } = conversation;
  const isNewlyAssigned = unseenAssignment(useMe().id, conversation) !== undefined;
  const { dueAt } = useFollowUp(id);
  const isDue = useNowEverySecond((now) => Number(dueAt !== undefined && Date.parse(dueAt) <= now)) === 1;
  return (
    <Link
      id={rowElementId(id)}
      to="/inbox/$id"
      params={{ id }}
      search={true}
      {...matchHash(conversation)}
      className={styles.row}
      aria-current={open ? "true" : undefined}
      data-waits={waiting_since || isNewlyAssigned ? "" : undefined}
      data-urgent={conversation.urgent_since ? "" : undefined}
      preload={false}
    >
      <span className={styles.line}>
        <bdi className={styles.name}>{customerName(conversation)}</bdi>
        {conversation.offer && <ChatOfferBadge offer={conversation.offer} />}
        <Timestamp conversation={conversation} followUp={dueAt} />
      </span>
      <span className={styles.line}>
        <Preview conversation={conversation} />
        {isDue && <Badge tone="accent">Reminder</Badge>}
        <Badges conversation={conversation} />
      </span>
    </Link>
  );
});

function Preview({ conversation }: { conversation: Conversation }) {
  const isTyping = useLive((state) => state.threads[conversation.id]?.isVisitorTyping ?? false);
  const me = useMe();
  const { preview, hit } = conversation;

  if (hit) {
    return (
      <span className={styles.preview} dir="auto">
        {matchPrefix(conversation)}
        {hit.before}
        <mark>{hit.found}</mark>
        {hit.after}
      </span>
    );
  }

  if (isTyping) {
    return <span className={styles.preview}>Typing…</span>;
  }

  const warning = previewWarning(conversation);
  if (warning) {
    return <span className={styles.undelivered}>{warning}</span>;
  }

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

function Timestamp({ conversation, followUp }: { conversation: Conversation; followUp: string | undefined }) {
  const now = useNowEverySecond();
  const { data: settings } = useQuery(settingsQuery);
  const { waiting_since, last_message_at } = conversation;
  if (!waiting_since) {
    return (
      <small>{followUp ? formatDueTime(followUp, now) : formatRelativeTime(last_message_at, now)}</small>
    );
  }
  const late = settings && now - Date.parse(waiting_since) >= settings.unassigned_after_s * 1_000;
  return (
    <small data-late={late ? "" : undefined}>
      <span className="unseen">waiting for </span>
      {formatWaitTime(waiting_since, now)}
    </small>
  );
}

function Badges({ conversation }: { conversation: Conversation }) {
  const { id, assignee, waiting_since, blocked, from_blocked_ip, rating, outcome } = conversation;
  const me = useMe();
  const assignment = unseenAssignment(me.id, conversation);
  const assigneeLabel = assignee?.id === me.id ? "You" : assigneeName(conversation)?.split(" ")[0];

  const draft = useHasDraft(id);
  const hasFiles = useHasDraftAttachments(id);
  const unsent = useLive((state) =>
    state.outbox.some((reply) => reply.conversationId === id && reply.phase === "refused"),
  );
  const waiting = useLive((state) => blockedReplies(state, id).length);
  const warning = !previewWarning(conversation) && undeliveredLabel(conversation)?.split(":")[0];

  return (
    <>
      {warning && <Badge tone="bad">{warning}</Badge>}
      {unsent && <Badge tone="bad">Not sent</Badge>}
      {waiting > 0 && (
        <Badge tone="notice">{waiting > 1 ? `${waiting} replies pending` : "1 reply pending"}</Badge>
      )}
      {(draft || hasFiles) && <Badge>Draft</Badge>}
      {rating?.rating === "bad" && <Badge tone="notice">Not helpful</Badge>}
      {outcome && !waiting_since && <Badge>{OUTCOME_LABELS[outcome]}</Badge>}
      {blocked && <Badge>Blocked</Badge>}
      {from_blocked_ip && <Badge>Blocked IP</Badge>}
      {assignment && <Badge tone="accent">{`From ${assignment.by.name.split(" ")[0]}`}</Badge>}
      {!assignment && waiting_since && assigneeLabel && (
        <Badge>
          <span className="unseen">assigned to </span>
          {assigneeLabel}
        </Badge>
      )}
      {hasUrgentBadge(conversation) && <Badge tone="urgent">Urgent</Badge>}
    </>
  );
}
