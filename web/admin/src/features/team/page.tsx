/** The Team page. Administrators can add, edit, and disable members; agents can only view. */

import { useQuery, useSuspenseQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { Section } from "../../ui/section.tsx";
import { recipientsQuery } from "../notifications/queries.ts";
import { AddTeammateDialog } from "./add-teammate-dialog.tsx";
import styles from "./page.module.css";
import { invitationsQuery, teamQuery } from "./queries.ts";
import { ROLES } from "./strings.ts";
import { TeammateRow } from "./teammate-row.tsx";
import type { Teammate } from "./teammates.ts";
import { listTeammates } from "./teammates.ts";

export function TeamPage() {
  const isAdmin = useMe().role === "admin";
  const { users } = useSuspenseQuery(teamQuery).data;
  const invitations = useQuery({ ...invitationsQuery, enabled: isAdmin }).data?.invitations ?? [];
  const teammates = listTeammates(users, invitations, useSuspenseQuery(recipientsQuery).data);
  const dialog = useAddDialog();

  return (
    <main className="page">
      <PageHeader
        title="Team"
        text={
          teammates.length > 1
            ? "Everyone who gets notifications or can log in."
            : "It's just you so far. Add teammates to help reply to chats."
        }
        actions={
          isAdmin && (
            <Button variant="primary" icon="plus" onClick={() => dialog.show()}>
              Add teammate
            </Button>
          )
        }
      />
      {isAdmin && <AddTeammateDialog {...dialog.props} />}
      <div className="columns">
        <Section title="Members" anchor="people">
          <ul className="lines">
            {teammates.map((teammate) => (
              <TeammateRow key={teammate.id} teammate={teammate} onInvite={() => dialog.show(teammate)} />
            ))}
          </ul>
        </Section>
        <div>
          <Section title="Notifications">
            <ul className="lines">
              <li>
                <Link className={styles.link} to="/notifications">
                  Send a test notification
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
function useAddDialog() {
  const [isPressed, setPressed] = useState(false);
  const [invitee, setInvitee] = useState<Teammate>();
  const isLinked = useLocation().hash === "invite";
  const navigate = useNavigate();
  const show = (teammate?: Teammate) => {
    setInvitee(teammate);
    setPressed(true);
  };
  const onClose = () => {
    setPressed(false);
    if (isLinked) {
      void navigate({ to: "/team", replace: true });
    }
  };
  return { show, props: { open: isPressed || isLinked, invitee, onClose } };
}
