/** Saves a teammate's invitation and phone number together. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Member, PersonalLink } from "@deskbell/core/api/types.ts";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { recipientsQuery } from "../notifications/queries.ts";
import type { Recipient } from "../notifications/types.ts";
import { invitationsQuery } from "./queries.ts";
import type { Teammate } from "./teammates.ts";

export interface NewTeammate {
  name: string;
  /** Empty for someone who only logs in. */
  phone: string;
  verified: boolean;
  login: { email: string; role: Member["role"] } | null;
}

/** Returns the invitation link, if they get a login. */
export async function addTeammate(person: NewTeammate, existing?: Teammate): Promise<PersonalLink | null> {
  const { name, login } = person;
  const link = login && (await unwrap(api.POST("/api/v1/invitations", { body: { name, ...login } })));
  try {
    await savePhone(person, existing?.recipient);
  } catch (error) {
    if (link?.id) await revokeInvitation(link.id);
    throw error;
  }
  // A link for a mistyped address must not claim their phone.
  if (link && existing?.invitation) await revokeInvitation(existing.invitation.id);
  await Promise.all([
    queryClient.invalidateQueries(invitationsQuery),
    queryClient.invalidateQueries(recipientsQuery),
  ]);
  return link;
}

async function savePhone(
  { name, phone, verified, login }: NewTeammate,
  recipient?: Recipient,
): Promise<void> {
  const email = login?.email ?? null;
  if (recipient)
    await api.PATCH("/api/v1/notifications/recipients/{id}", {
      params: { path: { id: recipient.id } },
      body: { name, email },
    });
  else if (phone !== "")
    await api.POST("/api/v1/notifications/recipients", {
      body: { name, phone, verified, role: "manager", email, email_when: "never" },
    });
}

export async function revokeInvitation(id: string): Promise<void> {
  try {
    await api.DELETE("/api/v1/invitations/{id}", { params: { path: { id } } });
  } catch (error) {
    if (!Problem.is(error, "invitation_not_found")) throw error;
  }
  await queryClient.invalidateQueries(invitationsQuery);
}
