/** The customer's contact details, source page, other chats, and assignee. */

import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { lazy, useState } from "react";
import type { Conversation } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { firstName, nameOf } from "../../../conversations/name.ts";
import { sameCustomerQuery } from "../../../conversations/queries.ts";
import { Avatar } from "../../../ui/avatar.tsx";
import { Button } from "../../../ui/button.tsx";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { Late, part } from "../../../ui/part.tsx";
import { useWritten } from "../../notifications/number.ts";
import { day } from "../time.ts";
import { keeperOf, pageName, webAddress } from "../words.ts";
import styles from "./customer.module.css";
import type { ChatProps } from "./dialogs.tsx";
import { OnlineButton } from "./online-button.tsx";

const KnownCustomer = lazy(part(() => import("./known-customer.tsx")));

const EARLIER_SHOWN = 4;

export function Customer(chat: ChatProps) {
  const { conversation, ask } = chat;
  const { name, phone, phone_uri, email, email_uri, page_url, locale, known_customer } = conversation;
  const written = useWritten();
  const page = webAddress(page_url);
  return (
    <div className={styles.customer}>
      <section>
        {known_customer && (
          <Late>
            <KnownCustomer {...known_customer} />
          </Late>
        )}
        <Fact
          icon="phone"
          href={phone_uri}
          text={phone && /^\+[\d ]+$/.test(phone) ? written(phone.replaceAll(" ", "")) : phone}
          hint={phoneHint(conversation)}
        />
        <Fact icon="mail" href={email_uri} text={email} />
        <Fact
          icon="globe"
          href={page}
          text={page ? pageName(page) : page_url}
          hint={`Where ${firstName(name) ?? "they"} started the chat`}
        />
        {locale && !locale.startsWith("en") && (
          <Fact icon="chat" text={languageOf(locale)} hint="Chat language" />
        )}
        <OnlineButton
          look="grey"
          className={styles.first}
          aria-label="Edit customer details"
          onClick={() => ask("contact")}
        >
          {phone ? "Edit" : "Add a number"}
        </OnlineButton>
      </section>
      <EarlierChats conversation={conversation} />
      <Keeper {...chat} />
    </div>
  );
}

/** In the `not_reached` state, `why` describes the last reply, not the number. */
function phoneHint({ reach }: Conversation): string | null | undefined {
  if (reach.state === "not_reached") return null;
  if (reach.next) return reach.next.by === "text" ? "Replies are texted to this number" : reach.next.why;
  return reach.can_text ? "Replies are texted to this number" : reach.why;
}

interface FactProps {
  icon: IconName;
  href?: string | null | undefined;
  text: string | null | undefined;
  hint?: string | null | undefined;
}

function Fact({ icon, href, text, hint }: FactProps) {
  if (!text) return null;
  const elsewhere = href?.startsWith("http")
    ? { target: "_blank", rel: "noreferrer noopener", title: href }
    : {};
  return (
    <p className={styles.fact}>
      <Icon name={icon} />
      <span>
        {href ? (
          <a href={href} {...elsewhere}>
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

/** Flags chats under a different name, because anyone can enter someone else's number. */
function EarlierChats({ conversation }: { conversation: Conversation }) {
  const me = useMe();
  const { data: others = [] } = useQuery(sameCustomerQuery(conversation));
  const [isWhole, setWhole] = useState(false);
  if (others.length === 0) return null;
  const about = (other: Conversation) =>
    [
      day(other.created_at, Date.now()),
      other.name && other.name !== conversation.name && `as ${nameOf(other)}`,
      other.assignee?.id === me.id ? "You" : keeperOf(other),
    ].filter(Boolean);
  const isEarlier = others.every(
    ({ created_at }) => Date.parse(created_at) < Date.parse(conversation.created_at),
  );
  return (
    <section>
      <h3>{isEarlier ? "Previous chats" : "Other chats"}</h3>
      {others.slice(0, isWhole ? undefined : EARLIER_SHOWN).map((other) => (
        <Link
          key={other.id}
          to="/inbox/$id"
          params={{ id: other.id }}
          search={true}
          className={styles.choice}
        >
          <span>
            <bdi>{other.first_words || "Attachment"}</bdi>
            <small>{about(other).join(" · ")}</small>
          </span>
        </Link>
      ))}
      {!isWhole && others.length > EARLIER_SHOWN && (
        <Button look="grey" className={styles.first} onClick={() => setWhole(true)}>
          Show {others.length - EARLIER_SHOWN} more
        </Button>
      )}
    </section>
  );
}

function Keeper({ conversation, actions, ask }: ChatProps) {
  const me = useMe();
  const keeper = keeperOf(conversation);
  const isOpen = conversation.status !== "closed";
  const take = () => {
    actions.claim(conversation);
    ask(null);
    // The button is about to unmount, and the user will likely reply next.
    document.getElementById("composer")?.focus();
  };
  return (
    <section>
      <h3>Assigned to</h3>
      <div className={`${styles.keeper} flush`}>
        {keeper && <Avatar name={keeper} />}
        <bdi>{conversation.assignee?.id === me.id ? "You" : (keeper ?? "No one")}</bdi>
        {isOpen && !keeper && (
          <OnlineButton look="quiet" small busy={actions.busy} onClick={take}>
            Claim chat
          </OnlineButton>
        )}
        {isOpen && (
          <OnlineButton look="quiet" onClick={() => ask("give")}>
            Assign…
          </OnlineButton>
        )}
      </div>
    </section>
  );
}

function languageOf(locale: string): string {
  try {
    return new Intl.DisplayNames("en", { type: "language" }).of(locale) ?? locale;
  } catch {
    return locale;
  }
}
