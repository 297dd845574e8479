/** The Team page. Administrators can invite, edit, and disable members; agents can only view. */

import type { Member } from "@deskbell/core/api/types.ts";
import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../app/session.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { AwayBadge } from "../../ui/away-badge.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/button.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { InviteDialog } from "./invite-dialog.tsx";
import { MemberMenu } from "./member-menu.tsx";
import styles from "./page.module.css";
import { PendingInvitations } from "./pending-invitations.tsx";
import { invitationsQuery, teamQuery } from "./queries.ts";
import { formatLoginMethods, ROLES } from "./strings.ts";

export function TeamPage() {
  const me = useMe();
  const isAdmin = me.role === "admin";
  const { users } = useSuspenseQuery(teamQuery).data;
  const invitations = useQuery({ ...invitationsQuery, enabled: isAdmin }).data?.invitations ?? [];
  const active = users.filter((member) => member.active).length;

  return (
    <main className="page">
      <PageHeader
        title="Team"
        text={
          active > 1
            ? `${active} people can log in and reply to chats.`
            : "It's just you so far. Invite teammates to help reply to chats."
        }
        actions={isAdmin && <InviteButton />}
      />
      <div className="columns">
        <Section title="Members" anchor="people">
          <ul className="lines">
            {users.map((member) => (
              <MemberRow key={member.id} member={member} isMe={member.id === me.id} canManage={isAdmin} />
            ))}
          </ul>
        </Section>
        <div>
          {invitations.length > 0 && <PendingInvitations invitations={invitations} />}
          <Section title="Phones and on-call schedule">
            <ul className="lines">
              <li>
                <Link className={styles.link} to="/notifications">
                  Phone numbers that get texts
                </Link>
              </li>
              <li>
                <Link className={styles.link} to="/notifications/routing">
                  On-call rotation and time off
                </Link>
              </li>
            </ul>
          </Section>
          <Section title="Roles" anchor="roles">
            <ul className="lines">
              {Object.values(ROLES).map(({ name, hint }) => (
                <li key={name}>
                  <span className="row-text">
                    {name}
                    <small>{hint}</small>
                  </span>
                </li>
              ))}
            </ul>
          </Section>
        </div>
      </div>
    </main>
  );
}

/** `/team#invite` opens the dialog, too. */
function InviteButton() {
  const [pressed, setPressed] = useState(false);
  const isLinked = useLocation().hash === "invite";
  const navigate = useNavigate();
  const close = () => {
    setPressed(false);
    if (isLinked) void navigate({ to: "/team", replace: true });
  };
  return (
    <>
      <Button variant="primary" icon="plus" onClick={() => setPressed(true)}>
        Invite
      </Button>
      <InviteDialog open={pressed || isLinked} onClose={close} />
    </>
  );
}

function MemberRow({ member, isMe, canManage }: { member: Member; isMe: boolean; canManage: boolean }) {
  const { name, email, role, active, away_until, last_seen_at } = member;
  return (
    <li className="flush">
      <Avatar name={name} />
      <span className={styles.person}>
        <span className="row-text">
          <span className={styles.name}>
            <bdi>{name}</bdi>
            {isMe && <Badge>You</Badge>}
            {!active && <Badge tone="notice">Disabled</Badge>}
            <AwayBadge until={away_until} />
          </span>
          <small>{email}</small>
        </span>
        <span className={styles.facts}>
          {ROLES[role].name}
          {canManage && (
            <small>
              {formatLoginMethods(member)} ·{" "}
              {last_seen_at ? (
                <>
                  last active <TimeAgo at={last_seen_at} />
                </>
              ) : (
                "no activity yet"
              )}
            </small>
          )}
        </span>
      </span>
      {canManage && <MemberMenu member={member} isMe={isMe} />}
    </li>
  );
}
