import { useMutation } from "@tanstack/react-query";
import { api } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { Invitation } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { Until } from "../../ui/time.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { invitationsQuery } from "./queries.ts";
import { ROLES } from "./words.ts";

export function PendingInvitations({ invitations }: { invitations: readonly Invitation[] }) {
  return (
    <Section title="Pending invitations" anchor="invited" text="Lost the link? Invite them again.">
      <ul className="lines">
        {invitations.map((invitation) => (
          <li key={invitation.id} className="flush">
            <span className={styles.who}>
              <bdi>{invitation.name}</bdi>
              <small>{invitation.email}</small>
              <small>
                {ROLES[invitation.role].name} · link expires <Until at={invitation.expires_at} />
              </small>
            </span>
            <Withdraw invitation={invitation} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Withdraw({ invitation: { id, name } }: { invitation: Invitation }) {
  const withdraw = useMutation({
    mutationFn: () => api.DELETE("/api/v1/invitations/{id}", { params: { path: { id } } }),
    onSuccess: () => toast({ title: "Invitation revoked", text: `${name}'s link no longer works.` }),
    onError: (error) => {
      if (!Problem.is(error, "invitation_not_found")) toastError("Couldn't revoke the invitation", error);
    },
    onSettled: () => queries.invalidateQueries(invitationsQuery),
  });
  return (
    <Button look="quiet" busy={withdraw.isPending} onClick={() => withdraw.mutate()}>
      Revoke <span className="unseen">invitation for {name}</span>
    </Button>
  );
}
