import { useMe } from "../../app/session.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { AwayBadge } from "../../ui/away-badge.tsx";
import { Badge } from "../../ui/badge.tsx";
import { TimeAgo, TimeUntil } from "../../ui/relative-time.tsx";
import { ContactMethods } from "../notifications/recipients/contact-methods.tsx";
import styles from "./page.module.css";
import { formatLoginMethods, ROLES } from "./strings.ts";
import { TeammateMenu } from "./teammate-menu.tsx";
import type { Teammate } from "./teammates.ts";

export function TeammateRow({ teammate, onInvite }: { teammate: Teammate; onInvite: () => void }) {
  const { name, member, invitation, recipient } = teammate;
  const me = useMe();
  const isMe = member?.id === me.id;
  const canManage = me.role === "admin";
  const login = member ?? invitation;

  return (
    <li className="flush">
      <Avatar name={name} />
      <div className={styles.person}>
        <div className="row-text">
          <span className={styles.name}>
            <bdi>{name}</bdi>
            {isMe && <Badge>You</Badge>}
            {invitation && <Badge>Invited</Badge>}
            {member && !member.active && <Badge tone="notice">Disabled</Badge>}
            {!recipient?.away_until && <AwayBadge until={member?.away_until} />}
          </span>
          {recipient ? (
            <ContactMethods recipient={recipient} />
          ) : (
            <small>No mobile number, so no texts or push notifications</small>
          )}
          {login && <small>{login.email}</small>}
        </div>
        <span className={styles.facts}>
          {login ? ROLES[login.role].name : "No login"}
          {invitation && (
            <small>
              Link expires <TimeUntil at={invitation.expires_at} />
            </small>
          )}
          {member && canManage && (
            <small>
              {formatLoginMethods(member)} ·{" "}
              {member.last_seen_at ? (
                <>
                  last active <TimeAgo at={member.last_seen_at} />
                </>
              ) : (
                "no activity yet"
              )}
            </small>
          )}
        </span>
      </div>
      {canManage && <TeammateMenu teammate={teammate} isMe={isMe} onInvite={onInvite} />}
    </li>
  );
}
