/** Lists possible assignees and their availability. */

import type { Assign } from "@deskbell/core/api/types.ts";
import { assigneeName } from "@deskbell/core/conversations/strings.ts";
import { formatAwayUntil, formatUpcoming } from "@deskbell/core/time/format.ts";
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
import type { ChatDialogProps } from "./lazy-dialogs.tsx";

export function AssignDialog({ conversation, actions, onClose }: ChatDialogProps) {
  const me = useMe();
  const { data: users = [] } = useQuery(usersQuery);
  const { data: recipients = [] } = useQuery(recipientsQuery);
  const textable = recipients.filter(receivesTexts);
  const onlineAgents = useLive((state) => state.agents);
  const { assignee, taker } = conversation;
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
    return describeTextStatus(textable.find(({ user_id }) => user_id === id));
  };

  const choices: (readonly [name: string, hint: string, to: Assign])[] = [
    ...users
      .filter(({ id, active }) => active && id !== me.id && id !== assignee?.id)
      .map(
        ({ id, name, away_until }) => [name, describeAvailability(id, away_until), { user_id: id }] as const,
      ),
    ...textable
      .filter(({ user_id, name }) => !user_id && name !== taker)
      .map(
        (recipient) =>
          [
            recipient.name,
            formatAwayUntil(recipient.away_until, now) ?? describeTextStatus(recipient),
            { recipient_id: recipient.id },
          ] as const,
      ),
  ];
  if (assignee?.id !== me.id) {
    choices.push([me.name, "You", { user_id: me.id }]);
  }
  if (assigneeName(conversation)) {
    choices.push(["Unassigned", "Anyone can claim it", { user_id: null }]);
  }

  return (
    <Dialog open onClose={onClose} title="Assign chat">
      <div>
        <TransferOptions conversation={conversation} onClose={onClose} />
        {choices.map(([name, hint, to]) => (
          <button
            key={to.user_id ?? to.recipient_id ?? ""}
            type="button"
            className={styles.choice}
            onClick={() => {
              actions.assign(conversation, to);
              onClose();
            }}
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

function describeTextStatus(recipient: Recipient | undefined): string {
  if (!recipient) {
    return "Offline, won't be texted";
  }
  return recipient.texts_fail ? "Can't receive texts" : "Will be texted";
}
