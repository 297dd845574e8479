/** Combines logins, invitations, and phone numbers into one entry for each person. */
import type { Invitation, Member } from "@deskbell/core/api/types.ts";
import type { Recipient } from "../notifications/types.ts";

export interface Teammate {
  id: string;
  name: string;
  member?: Member;
  invitation?: Invitation;
  recipient?: Recipient | undefined;
}

export function listTeammates(
  members: readonly Member[],
  invitations: readonly Invitation[],
  recipients: readonly Recipient[],
): readonly Teammate[] {
  const withLogin = [
    ...members.map((member) => ({
      id: member.id,
      name: member.name,
      member,
      recipient: recipients.find(({ user_id }) => user_id === member.id),
    })),
    ...invitations.map((invitation) => {
      const recipient = recipients.find(({ id }) => id === invitation.recipient_id);
      return { id: invitation.id, name: recipient?.name ?? invitation.name, invitation, recipient };
    }),
  ];

  const phoneOnly = recipients.filter(
    (recipient) => !withLogin.some((person) => person.recipient === recipient),
  );

  return [
    ...withLogin,
    ...phoneOnly.map((recipient) => ({ id: recipient.id, name: recipient.name, recipient })),
  ];
}
