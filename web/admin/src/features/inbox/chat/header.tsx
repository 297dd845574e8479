/** The customer's name, presence, and chat actions. */

import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect, useRef } from "react";
import type { Conversation } from "../../../api/types.ts";
import { useIsPhone, useIsWide } from "../../../app/screen.ts";
import { useMe } from "../../../app/session.ts";
import { nameOf } from "../../../conversations/name.ts";
import { useLive } from "../../../live/provider.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { buttonClass, IconButton } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ago } from "../../../ui/when.ts";
import { routingQuery } from "../../duty/data.ts";
import { Offered } from "../../duty/offered.tsx";
import { useNow } from "../clock.ts";
import { isFocusLost } from "../focus.ts";
import { waited } from "../time.ts";
import { keeperOf } from "../words.ts";
import type { ChatProps } from "./dialogs.tsx";
import styles from "./header.module.css";
import { More } from "./more.tsx";
import { OnlineButton } from "./online-button.tsx";

export function ChatHeader(props: ChatProps & { closeOrReopen: () => void }) {
  const { conversation, ask, closeOrReopen } = props;
  const { phone, phone_uri, status, blocked } = conversation;
  const isPhone = useIsPhone();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // Opening a chat focuses its container, so move focus to the heading.
    if (document.activeElement?.contains(heading.current) && !isFocusLost()) heading.current?.focus();
  }, []);
  const name = <bdi>{nameOf(conversation)}</bdi>;
  return (
    <header className={styles.header}>
      {isPhone && <Back />}
      <div className={styles.who}>
        <h1 ref={heading} tabIndex={-1}>
          {useIsWide() ? (
            name
          ) : (
            <button
              type="button"
              title="Customer details"
              aria-haspopup="dialog"
              onClick={() => ask("customer")}
            >
              {name}
              <Icon name="next" size={16} />
            </button>
          )}
        </h1>
        <State conversation={conversation} />
      </div>
      {phone_uri && (
        <a href={phone_uri} className={`${buttonClass("quiet")} ${styles.call}`} aria-label={`Call ${phone}`}>
          <Icon name="phone" />
          <span>Call</span>
        </a>
      )}
      {!isPhone && (
        <OnlineButton look="grey" onClick={closeOrReopen}>
          {status !== "closed" ? "Close" : blocked ? "Unblock" : "Reopen"}
        </OnlineButton>
      )}
      <More {...props} />
    </header>
  );
}

declare module "@tanstack/react-router" {
  interface HistoryState {
    isFromNumbers?: boolean;
  }
}

function Back() {
  if (useLocation({ select: ({ state }) => state.isFromNumbers }))
    return <IconButton icon="back" label="Back to list" onClick={() => history.back()} />;
  return (
    <Link to="/inbox" search={true} className={buttonClass("icon")} aria-label="Back to all chats">
      <Icon name="back" />
    </Link>
  );
}

/** Ordered by importance, because phones truncate the line. */
function State({ conversation }: { conversation: Conversation }) {
  // Cached presence is stale while offline.
  const isCopy = useLive(({ asOf }) => asOf !== null);
  const now = useNow();
  const me = useMe();
  const { id, assignee, urgent_since, offer, group_id } = conversation;
  const groups = useQuery({ ...routingQuery, enabled: !!group_id }).data?.routing.groups;
  const lookers = useLive(({ agents }) =>
    agents
      .filter((agent) => agent.looking_at === id && agent.id !== me.id)
      .map(({ name }) => name)
      .join(" and "),
  );
  const keeper = assignee?.id === me.id ? null : keeperOf(conversation);
  const words = [
    keeper && `Assigned to ${keeper}`,
    conversation.known_customer && "Logged in",
    groups?.find((group) => group.id === group_id)?.name,
    whereabouts({ ...conversation, visitor_online: conversation.visitor_online && !isCopy }, now),
    lookers && `${lookers} ${lookers.includes(" and ") ? "are" : "is"} also viewing`,
  ];
  return (
    <small>
      {urgent_since && <Badge tone="urgent">Urgent</Badge>}
      {urgent_since && offer && " · "}
      {offer && <Offered offer={offer} />}
      {(urgent_since || offer ? " · " : "") + words.filter(Boolean).join(" · ")}
    </small>
  );
}

/** Shows whether the customer is still around to see a reply. */
function whereabouts(chat: Conversation, now: number): string {
  if (chat.status === "closed") return chat.blocked ? "Blocked" : "Closed";
  if (chat.visitor_online) return "On the website";
  if (chat.visitor_left_at) return `Left the website ${ago(chat.visitor_left_at, now)}`;
  return chat.waiting_since ? `Waiting ${waited(chat.waiting_since, now)}` : "Replied";
}
