import { Problem } from "@deskbell/core/api/problem.ts";
import type { Invitation } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { api } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { TimeUntil } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import { invitationsQuery } from "./queries.ts";
import { ROLES } from "./strings.ts";

export function PendingInvitations({ invitations }: { invitations: readonly Invitation[] }) {
  return (
    <Section title="Pending invitations" anchor="invited" text="Lost the link? Invite them again.">
      <ul className="lines">
        {invitations.map((invitation) => (
          <li key={invitation.id} className="flush">
            <span className="row-text">
              <bdi>{invitation.name}</bdi>
              <small>{invitation.email}</small>
              <small>
                {ROLES[invitation.role].name} · link expires <TimeUntil at={invitation.expires_at} />
              </small>
            </span>
            <RevokeButton invitation={invitation} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function RevokeButton({ invitation: { id, name } }: { invitation: Invitation }) {
  const revoke = useMutation({
    mutationFn: () => api.DELETE("/api/v1/invitations/{id}", { params: { path: { id } } }),
    onSuccess: () => toast({ title: "Invitation revoked", text: `${name}'s link no longer works.` }),
    onError: (error) => {
      if (!Problem.is(error, "invitation_not_found")) toastError("Couldn't revoke the invitation", error);
    },
    onSettled: () => queryClient.invalidateQueries(invitationsQuery),
  });
  return (
    <Button variant="quiet" busy={revoke.isPending} onClick={() => revoke.mutate()}>
      Revoke <span className="unseen">invitation for {name}</span>
    </Button>
  );
}
