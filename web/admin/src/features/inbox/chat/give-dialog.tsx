/** Lists possible assignees and their availability. */
import { useQuery } from "@tanstack/react-query";
import type { Assign, Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { usersQuery } from "../../../conversations/queries.ts";
import { useLive } from "../../../live/provider.tsx";
import { Avatar } from "../../../ui/avatar.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { PassOn } from "../../duty/pass-on.tsx";
import { recipientsQuery } from "../../notifications/data.ts";
import type { Recipient } from "../../notifications/types.ts";
import { isTexted } from "../../notifications/way.ts";
import type { Actions } from "../actions.ts";
import { awayUntil, coming } from "../time.ts";
import { keeperOf } from "../words.ts";
import styles from "./customer.module.css";

interface Props {
  conversation: Conversation;
  actions: Actions;
  onClose: () => void;
}

export function GiveDialog({ conversation, actions, onClose }: Props) {
  const me = useMe();
  const { data: users = [] } = useQuery(usersQuery);
  const { data: people = [] } = useQuery(recipientsQuery);
  const phones = people.filter(isTexted);
  const atDesk = useLive((state) => state.agents);
  const { assignee, taker } = conversation;
  const now = Date.now();
  const where = (id: string, away: string | null | undefined) => {
    const live = atDesk.find((agent) => agent.id === id);
    const until = live ? live.away_until : away;
    const back = until && Date.parse(until) > now ? until : null;
    const absence = awayUntil(people.find(({ user_id }) => user_id === id)?.away_until, now, back);
    if (absence) return absence;
    if (back) return `Away, back ${coming(back, now)}`;
    if (live) return "Available";
    return byText(phones.find(({ user_id }) => user_id === id));
  };
  const choices: (readonly [name: string, hint: string, to: Assign])[] = [
    ...users
      .filter(({ id, active }) => active && id !== me.id && id !== assignee?.id)
      .map(({ id, name, away_until }) => [name, where(id, away_until), { user_id: id }] as const),
    ...phones
      .filter(({ user_id, name }) => !user_id && name !== taker)
      .map(
        (phone) =>
          [
            phone.name,
            awayUntil(phone.away_until, now) ?? byText(phone),
            { recipient_id: phone.id },
          ] as const,
      ),
  ];
  if (assignee?.id !== me.id) choices.push([me.name, "You", { user_id: me.id }]);
  if (keeperOf(conversation)) choices.push(["Unassigned", "Anyone can claim it", { user_id: null }]);
  return (
    <Dialog open onOpenChange={onClose} title="Assign chat">
      <div>
        <PassOn conversation={conversation} onClose={onClose} />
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

function byText(phone: Recipient | undefined): string {
  if (!phone) return "Offline, won't be texted";
  return phone.texts_fail ? "Can't receive texts" : "Will be texted";
}
