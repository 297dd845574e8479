/** Lists possible assignees and their availability, below the job details that they'll be texted. */

import type { Assign } from "@deskbell/core/api/types.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { assigneeName } from "@deskbell/core/conversations/strings.ts";
import { formatAwayUntil, formatTime, formatUpcoming } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useMe } from "../../../../app/session.ts";
import { usersQuery } from "../../../../conversations/queries.ts";
import { useLive } from "../../../../live/provider.tsx";
import { Avatar } from "../../../../ui/avatar.tsx";
import { Dialog } from "../../../../ui/dialog.tsx";
import { receivesTexts } from "../../../notifications/channel.ts";
import { recipientsQuery } from "../../../notifications/queries.ts";
import type { Recipient } from "../../../notifications/types.ts";
import { TransferOptions } from "../../../on-call/transfer-options.tsx";
import styles from "../details/customer-details.module.css";
import { JobDetailsField, useJobDraft } from "./job-dialog.tsx";
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function AssignDialog({ conversation, actions, onClose }: ChatDialogProps) {
  const me = useMe();
  const { data: users = [] } = useQuery(usersQuery);
  const { data: recipients = [] } = useQuery(recipientsQuery);
  const textable = recipients.filter(receivesTexts);
  const onlineAgents = useLive((state) => state.agents);
  const { assignee, assigned_recipient_id } = conversation;
  const draft = useJobDraft(conversation);
  const isEdited = draft.edited !== undefined;
  const isUrgent = hasUrgentBadge(conversation);
  const now = Date.now();

  const describeAvailability = (id: string, away: string | null | undefined) => {
    const live = onlineAgents.find((agent) => agent.id === id);
    const until = live ? live.away_until : away;
    const returnsAt = until && Date.parse(until) > now ? until : null;
    const timeOff = formatAwayUntil(
      recipients.find(({ user_id }) => user_id === id)?.away_until,
      now,
      returnsAt,
    );

    if (timeOff) {
      return timeOff;
    }
    if (returnsAt) {
      return `Away, back ${formatUpcoming(returnsAt, now)}`;
    }
    if (live) {
      return "Available";
    }
    return describeTextStatus(
      textable.find(({ user_id }) => user_id === id),
      isUrgent,
    );
  };

  // Choosing the current assignee saves the details.
  const isOffered = (id: string) => isEdited || id !== (assignee?.id ?? assigned_recipient_id);
  const choices: (readonly [name: string, hint: string, to: Assign])[] = [
    ...users
      .filter(({ id, active }) => active && id !== me.id && isOffered(id))
      .map(
        ({ id, name, away_until }) => [name, describeAvailability(id, away_until), { user_id: id }] as const,
      ),
    ...textable
      .filter(({ id, user_id }) => !user_id && isOffered(id))
      .map(
        (recipient) =>
          [
            recipient.name,
            formatAwayUntil(recipient.away_until, now) ?? describeTextStatus(recipient, isUrgent),
            { recipient_id: recipient.id },
          ] as const,
      ),
  ];
  if (isOffered(me.id)) {
    choices.push([me.name, "You", { user_id: me.id }]);
  }
  if (assigneeName(conversation)) {
    choices.push(["Unassigned", "Anyone can claim it", { user_id: null }]);
  }

  // The dialog stays open until this succeeds, so that the details aren't lost.
  const assign = (to: Assign) => {
    if (!draft.error && !actions.busy) {
      actions.assign(conversation, isEdited ? { ...to, job_details: draft.text } : to, onClose);
    }
  };

  return (
    <Dialog open onClose={onClose} title="Assign chat">
      <JobDetailsField draft={draft} audience="These are texted to the assignee." />
      <div>
        {!isEdited && <TransferOptions conversation={conversation} onClose={onClose} />}
        {choices.map(([name, hint, to]) => (
          <button
            key={to.user_id ?? to.recipient_id ?? ""}
            type="button"
            className={styles.choice}
            onClick={() => assign(to)}
          >
            <Avatar name={to.user_id === null ? "–" : name} />
            <span>
              <bdi>{name}</bdi>
              <small>{hint}</small>
            </span>
          </button>
        ))}
      </div>
    </Dialog>
  );
}

function describeTextStatus(recipient: Recipient | undefined, isUrgent: boolean): string {
  if (!recipient) {
    return "Offline, won't be texted";
  }
  if (recipient.texts_fail) {
    return "Can't receive texts";
  }
  return recipient.quiet_until && !isUrgent
    ? `Quiet hours, will be texted at ${formatTime(recipient.quiet_until)}`
    : "Will be texted";
}
