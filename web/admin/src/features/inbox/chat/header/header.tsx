/** The customer's name, presence, and chat actions. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { assigneeName, describePresence } from "@deskbell/core/conversations/strings.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "@tanstack/react-router";
import { useEffect, useRef } from "react";
import { useIsPhone, useIsWide } from "../../../../app/breakpoints.ts";
import { useMe } from "../../../../app/session.ts";
import { useLive } from "../../../../live/provider.tsx";
import { useNowEverySecond } from "../../../../time/use-now.ts";
import { Badge } from "../../../../ui/badge.tsx";
import { buttonClass, IconButton } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { ChatOfferBadge } from "../../../on-call/chat-offer-badge.tsx";
import { routingQuery } from "../../../on-call/queries.ts";
import { isFocusLost } from "../../is-focus-lost.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./header.module.css";
import { type HeaderProps, MoreMenu } from "./more-menu.tsx";

export function ChatHeader(props: HeaderProps) {
  const { conversation, openDialog, closeOrReopen } = props;
  const { phone, phone_uri, status, blocked } = conversation;
  const isPhone = useIsPhone();
  const heading = useRef<HTMLHeadingElement>(null);

  useEffect(() => {
    // Opening a chat focuses its container, so move focus to the heading.
    if (document.activeElement?.contains(heading.current) && !isFocusLost()) {
      heading.current?.focus();
    }
  }, []);

  const name = <bdi>{customerName(conversation)}</bdi>;
  const reopenLabel = blocked ? "Unblock" : "Reopen";

  return (
    <header className={styles.header}>
      {isPhone && <BackButton />}
      <div className={styles.customer}>
        <h1 ref={heading} tabIndex={-1}>
          {useIsWide() ? (
            name
          ) : (
            <button
              type="button"
              title="Customer details"
              aria-haspopup="dialog"
              onClick={() => openDialog("customer")}
            >
              {name}
              <Icon name="next" size={16} />
            </button>
          )}
        </h1>
        <StatusLine conversation={conversation} />
      </div>
      {phone_uri && (
        <a
          href={phone_uri}
          className={`${buttonClass("quiet")} ${styles.call}`}
          aria-label={`Call ${formatPhone(phone ?? "")}`}
        >
          <Icon name="phone" />
          <span>Call</span>
        </a>
      )}
      {!isPhone && (
        <OnlineOnlyButton variant="gray" onClick={closeOrReopen}>
          {status === "closed" ? reopenLabel : "Close"}
        </OnlineOnlyButton>
      )}
      <MoreMenu {...props} />
    </header>
  );
}

declare module "@tanstack/react-router" {
  interface HistoryState {
    isFromReports?: boolean;
  }
}

function BackButton() {
  if (useLocation({ select: ({ state }) => state.isFromReports })) {
    return <IconButton icon="back" label="Back to list" onClick={() => history.back()} />;
  }
  return (
    <Link to="/inbox" search={true} className={buttonClass("icon")} aria-label="Back to all chats">
      <Icon name="back" />
    </Link>
  );
}

/** Ordered by importance, because phones truncate the line. */
function StatusLine({ conversation }: { conversation: Conversation }) {
  // Cached presence is stale while offline.
  const isCached = useLive(({ asOf }) => asOf !== null);
  const now = useNowEverySecond();
  const me = useMe();

  const { id, assignee, offer, group_id } = conversation;
  const isUrgent = hasUrgentBadge(conversation);
  const groups = useQuery({ ...routingQuery, enabled: !!group_id }).data?.routing.groups;
  const viewers = useLive(({ agents }) =>
    agents
      .filter((agent) => agent.looking_at === id && agent.id !== me.id)
      .map(({ name }) => name)
      .join(" and "),
  );

  const assignedTo = assignee?.id === me.id ? null : assigneeName(conversation);
  const labels = [
    assignedTo && `Assigned to ${assignedTo}`,
    conversation.known_customer && "Logged in",
    groups?.find((group) => group.id === group_id)?.name,
    describePresence({ ...conversation, visitor_online: conversation.visitor_online && !isCached }, now),
    viewers && `${viewers} ${viewers.includes(" and ") ? "are" : "is"} also viewing`,
  ];

  return (
    <small>
      {isUrgent && <Badge tone="urgent">Urgent</Badge>}
      {isUrgent && offer && " · "}
      {offer && <ChatOfferBadge offer={offer} />}
      {(isUrgent || offer ? " · " : "") + labels.filter(Boolean).join(" · ")}
    </small>
  );
}
