/** Banners at the end of a chat for undelivered replies, scheduled texts, reminders, and the outcome. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { lacksConsent, undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { formatTime, formatUpcoming } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useIsWide } from "../../../../app/breakpoints.ts";
import { useMe } from "../../../../app/session.ts";
import { useLive } from "../../../../live/provider.tsx";
import { useNowEverySecond } from "../../../../time/use-now.ts";
import { buttonClass } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { receivesTexts } from "../../../notifications/channel.ts";
import { recipientsQuery } from "../../../notifications/queries.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { useFollowUp } from "../../use-follow-up.ts";
import { ChatOutcome } from "../details/outcome-buttons.tsx";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./status-banners.module.css";

export function StatusBanners({
  conversation,
  onConsent,
}: {
  conversation: Conversation;
  onConsent: () => void;
}) {
  const actions = useChatActions();
  const { reach, phone_uri: phoneUri, email_uri: emailUri } = conversation;
  const deliveryError = undeliveredLabel(conversation);
  // Wide screens have these buttons in the customer's details.
  const offersOutcome = !useIsWide() && !conversation.waiting_since && !conversation.blocked;

  return (
    <>
      <OfflinePreview conversation={conversation} />
      <Reminder id={conversation.id} />
      {offersOutcome && (
        <div className={styles.line}>
          <ChatOutcome conversation={conversation} />
        </div>
      )}
      {conversation.from_blocked_ip && (
        <p className={styles.line} role="status">
          <small>
            This chat has the same IP address as a blocked chat, so texts about it can wait up to an hour, and
            there are no reminders or calls. If it's a real customer, claim it or reply.
          </small>
        </p>
      )}
      {reach.state === "night" && (
        <div className={styles.line} role="status">
          <small>
            It's nighttime for this customer. We'll send the text{" "}
            {reach.at ? `at ${formatTime(reach.at)}` : "in the morning"}.
          </small>
          <OnlineOnlyButton variant="quiet" busy={actions.busy} onClick={() => actions.sendNow(conversation)}>
            Send now
          </OnlineOnlyButton>
        </div>
      )}
      {deliveryError && (
        <div
          className={styles.undelivered}
          role="alert"
          data-online={conversation.visitor_online || undefined}
        >
          <p>
            <b>{deliveryError}</b> <small>{reach.why}</small>
          </p>
          {(phoneUri || emailUri) && (
            <a href={phoneUri ?? emailUri ?? ""} className={buttonClass("plain")}>
              <Icon name={phoneUri ? "phone" : "mail"} />
              {phoneUri ? "Call" : "Email"}
            </a>
          )}
          <OnlineOnlyButton
            variant="quiet"
            busy={actions.busy}
            onClick={() => actions.markNoReplyNeeded(conversation)}
          >
            Done
          </OnlineOnlyButton>
        </div>
      )}
      {deliveryError && lacksConsent(conversation) && (
        <div className={styles.line}>
          <OnlineOnlyButton small onClick={onConsent}>
            Customer agreed to texts…
          </OnlineOnlyButton>
        </div>
      )}
    </>
  );
}

/** For chats that weren't open, the WebSocket only provides a preview of the last message. */
function OfflinePreview({ conversation: { id, last_seq, preview } }: { conversation: Conversation }) {
  const isMissing = useLive(
    ({ asOf, threads }) => asOf !== null && (threads[id]?.messages.at(-1)?.seq ?? 0) < last_seq,
  );
  if (!isMissing || !preview) {
    return null;
  }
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
  const now = useNowEverySecond();
  const me = useMe();
  const isTextedToo = useQuery(recipientsQuery).data?.some(
    (recipient) => recipient.user_id === me.id && receivesTexts(recipient),
  );

  if (!dueAt) {
    return null;
  }

  const isDue = Date.parse(dueAt) <= now;
  const day = formatUpcoming(dueAt, now);
  return (
    <div className={styles.line} role="status">
      <small>
        {isDue
          ? "Reminder: follow up on this chat."
          : `We'll remind you ${day.startsWith("at") ? day : `${day} at ${formatTime(dueAt)}`}.`}
        {!isDue &&
          isTextedToo === false &&
          " You'll only see it here, because you don't have a linked phone that receives texts."}
      </small>
      <OnlineOnlyButton variant="quiet" onClick={() => set(null)}>
        {isDue ? "Dismiss" : "Cancel"}
      </OnlineOnlyButton>
    </div>
  );
}
