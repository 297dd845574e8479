/** The customer's contact details, source page, job, other chats, and assignee, and the rare actions on their data. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName, firstName, isNameless } from "@deskbell/core/conversations/customer-name.ts";
import { assigneeName, pageAddress, safeHttpUrl } from "@deskbell/core/conversations/strings.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { formatDayHeading } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { lazy, useState } from "react";
import { useMe } from "../../../../app/session.ts";
import { sameCustomerQuery } from "../../../../conversations/queries.ts";
import { Avatar } from "../../../../ui/avatar.tsx";
import { Button } from "../../../../ui/button.tsx";
import { Icon, type IconName } from "../../../../ui/icon.tsx";
import { LazyBoundary, lazyImport } from "../../../../ui/lazy-import.tsx";
import { toastError } from "../../../../ui/toast.tsx";
import type { ChatProps } from "../dialogs/lazy-dialogs.tsx";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./customer-details.module.css";
import { ChatOutcome } from "./outcome-buttons.tsx";

const VerifiedCustomer = lazy(lazyImport(() => import("./verified-customer.tsx")));

const COLLAPSED_CHAT_COUNT = 4;

export function CustomerDetails(chat: ChatProps) {
  const { conversation, openDialog } = chat;
  const { name, phone, phone_uri, email, email_uri, page_url, locale, known_customer } = conversation;
  const page = safeHttpUrl(page_url);

  return (
    <div className={styles.customer}>
      <section>
        {known_customer && (
          <LazyBoundary>
            <VerifiedCustomer {...known_customer} />
          </LazyBoundary>
        )}
        <DetailRow
          icon="phone"
          href={phone_uri}
          text={phone && formatPhone(phone)}
          hint={phoneHint(conversation)}
        />
        <DetailRow icon="mail" href={email_uri} text={email} />
        <DetailRow
          icon="globe"
          href={page}
          text={page ? pageAddress(page) : page_url}
          hint={`Where ${firstName(name) ?? "they"} started the chat`}
        />
        {locale && !locale.startsWith("en") && (
          <DetailRow icon="chat" text={languageName(locale)} hint="Chat language" />
        )}
        <OnlineOnlyButton
          variant="gray"
          className={styles.first}
          aria-label={phone ? "Edit customer details" : undefined}
          onClick={() => openDialog("contact")}
        >
          {phone ? "Edit" : "Add a number"}
        </OnlineOnlyButton>
      </section>
      <JobSection {...chat} />
      <OtherChats {...chat} />
      <AssigneeSection {...chat} />
      <DataActions {...chat} />
    </div>
  );
}

/** In the `not_reached` state, `why` describes the last reply, not the number. */
function phoneHint({ reach }: Conversation): string | null | undefined {
  if (reach.state === "not_reached") {
    return null;
  }
  if (reach.next) {
    return reach.next.by === "text" ? "Replies are texted to this number" : reach.next.why;
  }
  return reach.can_text ? "Replies are texted to this number" : reach.why;
}

interface DetailRowProps {
  icon: IconName;
  href?: string | null | undefined;
  text: string | null | undefined;
  hint?: string | null | undefined;
}

function DetailRow({ icon, href, text, hint }: DetailRowProps) {
  if (!text) {
    return null;
  }

  const externalProps = href?.startsWith("http")
    ? { target: "_blank", rel: "noreferrer noopener", title: href }
    : {};
  return (
    <p className={styles.fact}>
      <Icon name={icon} />
      <span>
        {href ? (
          <a href={href} {...externalProps}>
            <bdi>{text}</bdi>
          </a>
        ) : (
          <bdi>{text}</bdi>
        )}
        {hint && <small>{hint}</small>}
      </span>
    </p>
  );
}

function JobSection({ conversation, openDialog }: ChatProps) {
  const { job_details, job_assignees = [], assignee, assigned_recipient_id } = conversation;
  // Closing a chat can end its assignment, but not its job.
  const dispatched = job_assignees.find(({ id }) => id !== (assignee?.id ?? assigned_recipient_id));
  return (
    <section>
      <h3>Job</h3>
      {job_details && (
        <p className={styles.job} dir="auto">
          {job_details}
        </p>
      )}
      {dispatched && (
        <p>
          <small>
            <bdi>{dispatched.name}</bdi> has this job.
          </small>
        </p>
      )}
      <OnlineOnlyButton variant="gray" className={styles.first} onClick={() => openDialog("job")}>
        {job_details ? "Edit job details" : "Add job details"}
      </OnlineOnlyButton>
      <ChatOutcome conversation={conversation} />
    </section>
  );
}

/** Flags chats under a different name, because anyone can enter someone else's number. */
function OtherChats({ conversation, actions }: ChatProps) {
  const me = useMe();
  const { data: others = [] } = useQuery(sameCustomerQuery(conversation));
  const [isExpanded, setExpanded] = useState(false);
  if (others.length === 0) {
    return null;
  }

  const knownName = isNameless(conversation.name) && others.find(({ name }) => !isNameless(name))?.name;
  const saveName = (name: string) =>
    void actions
      .editContact(conversation, { name })
      .catch((error) => toastError("Couldn't save the name", error));

  const describe = (other: Conversation) =>
    [
      formatDayHeading(other.created_at, Date.now()),
      other.name && other.name !== conversation.name && `as ${customerName(other)}`,
      other.assignee?.id === me.id ? "You" : assigneeName(other),
    ].filter(Boolean);
  const isEarlier = others.every(
    ({ created_at }) => Date.parse(created_at) < Date.parse(conversation.created_at),
  );

  return (
    <section>
      <h3>{isEarlier ? "Previous chats" : "Other chats"}</h3>
      {knownName && (
        <div className={styles.actions}>
          <small>
            This customer gave the name <bdi>{knownName}</bdi> in another chat.
          </small>
          <OnlineOnlyButton variant="quiet" className={styles.first} onClick={() => saveName(knownName)}>
            Use this name
          </OnlineOnlyButton>
        </div>
      )}
      {others.slice(0, isExpanded ? undefined : COLLAPSED_CHAT_COUNT).map((other) => (
        <Link
          key={other.id}
          to="/inbox/$id"
          params={{ id: other.id }}
          search={true}
          className={styles.choice}
        >
          <span>
            <bdi>{other.first_words || "Attachment"}</bdi>
            <small>{describe(other).join(" · ")}</small>
          </span>
        </Link>
      ))}
      {!isExpanded && others.length > COLLAPSED_CHAT_COUNT && (
        <Button variant="gray" className={styles.first} onClick={() => setExpanded(true)}>
          Show {others.length - COLLAPSED_CHAT_COUNT} more
        </Button>
      )}
    </section>
  );
}

function AssigneeSection({ conversation, actions, openDialog }: ChatProps) {
  const me = useMe();
  const assignee = assigneeName(conversation);
  const isOpen = conversation.status !== "closed";

  const claim = () => {
    actions.claim(conversation);
    openDialog(null);
    // The button is about to unmount, and the user will likely reply next.
    document.getElementById("composer")?.focus();
  };

  return (
    <section>
      <h3>Assigned to</h3>
      <div className={`${styles.assignee} flush`}>
        {assignee && <Avatar name={assignee} />}
        <bdi>{conversation.assignee?.id === me.id ? "You" : (assignee ?? "No one")}</bdi>
        {isOpen && !assignee && (
          <OnlineOnlyButton variant="quiet" small busy={actions.busy} onClick={claim}>
            Claim chat
          </OnlineOnlyButton>
        )}
        {isOpen && (
          <OnlineOnlyButton variant="quiet" onClick={() => openDialog("give")}>
            Assign…
          </OnlineOnlyButton>
        )}
      </div>
    </section>
  );
}

function DataActions({ conversation, actions, openDialog }: ChatProps) {
  const isAdmin = useMe().role === "admin";
  const revokeLinks = () => {
    actions.revokeLinks(conversation);
    openDialog(null);
  };

  return (
    <section className={styles.actions}>
      <OnlineOnlyButton variant="gray" icon="link" className={styles.first} onClick={revokeLinks}>
        Revoke chat links
      </OnlineOnlyButton>
      <small>Disables the links that were texted to your team about this chat.</small>
      {isAdmin && (
        <OnlineOnlyButton
          variant="gray"
          icon="trash"
          className={styles.first}
          onClick={() => openDialog("delete")}
        >
          Delete chat…
        </OnlineOnlyButton>
      )}
    </section>
  );
}

function languageName(locale: string): string {
  try {
    return new Intl.DisplayNames("en", { type: "language" }).of(locale) ?? locale;
  } catch {
    return locale;
  }
}
