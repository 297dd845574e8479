/** Banners at the end of a chat for undelivered replies, scheduled texts, and reminders. */

import { useQuery } from "@tanstack/react-query";
import type { Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { useLive } from "../../../live/provider.tsx";
import { buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { recipientsQuery } from "../../notifications/data.ts";
import { isTexted } from "../../notifications/way.ts";
import { useActions } from "../actions.ts";
import { useNow } from "../clock.ts";
import { useFollowUp } from "../follow-up.ts";
import { coming, time } from "../time.ts";
import { notReached } from "../words.ts";
import styles from "./held-up.module.css";
import { OnlineButton } from "./online-button.tsx";

export function HeldUp({ conversation }: { conversation: Conversation }) {
  const actions = useActions();
  const { reach, phone_uri: call, email_uri: mail } = conversation;
  const trouble = notReached(conversation);
  return (
    <>
      <LastWords conversation={conversation} />
      <Reminder id={conversation.id} />
      {reach.state === "night" && (
        <div className={styles.line} role="status">
          <small>
            It's nighttime for this customer. We'll send the text{" "}
            {reach.at ? `at ${time(reach.at)}` : "in the morning"}.
          </small>
          <OnlineButton look="quiet" busy={actions.busy} onClick={() => actions.sendNow(conversation)}>
            Send now
          </OnlineButton>
        </div>
      )}
      {trouble && (
        <div
          className={styles.notReached}
          role="alert"
          data-online={conversation.visitor_online || undefined}
        >
          <p>
            <b>{trouble}</b> <small>{reach.why}</small>
          </p>
          {(call || mail) && (
            <a href={call ?? mail ?? ""} className={buttonClass("plain")}>
              <Icon name={call ? "phone" : "mail"} />
              {call ? "Call" : "Email"}
            </a>
          )}
          <OnlineButton look="quiet" busy={actions.busy} onClick={() => actions.endWait(conversation)}>
            Done
          </OnlineButton>
        </div>
      )}
    </>
  );
}

/** For chats that weren't open, the WebSocket only provides a preview of the last message. */
function LastWords({ conversation: { id, last_seq, preview } }: { conversation: Conversation }) {
  const isMissing = useLive(
    ({ asOf, threads }) => asOf !== null && (threads[id]?.messages.at(-1)?.seq ?? 0) < last_seq,
  );
  if (!isMissing || !preview) return null;
  return (
    <p className={styles.line} role="status">
      <small>
        Last message: <q dir="auto">{preview.body}</q> Reconnect to see more.
      </small>
    </p>
  );
}

function Reminder({ id }: { id: string }) {
  const { dueAt, set } = useFollowUp(id);
  const now = useNow();
  const me = useMe();
  const isTextedToo = useQuery(recipientsQuery).data?.some((one) => one.user_id === me.id && isTexted(one));
  if (!dueAt) return null;
  const isDue = Date.parse(dueAt) <= now;
  const day = coming(dueAt, now);
  return (
    <div className={styles.line} role="status">
      <small>
        {isDue
          ? "Reminder: follow up on this chat."
          : `We'll remind you ${day.startsWith("at") ? day : `${day} at ${time(dueAt)}`}.`}
        {!isDue &&
          isTextedToo === false &&
          " You'll only see it here, because you don't have a linked phone that receives texts."}
      </small>
      <OnlineButton look="quiet" onClick={() => set(null)}>
        {isDue ? "Dismiss" : "Cancel"}
      </OnlineButton>
    </div>
  );
}
