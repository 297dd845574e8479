/** Lists the user's active sessions. */

import { formatTimestamp } from "@deskbell/core/time/format.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { loadOffline } from "../../offline/lazy.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { TimeAgo } from "../../ui/relative-time.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import { sessionsQuery } from "./queries.ts";

export function Sessions() {
  const query = useQuery(sessionsQuery);
  const navigate = useNavigate();
  const [isConfirming, setConfirming] = useState(false);

  const logOutEverywhere = async () => {
    await (await loadOffline()).logOut("/api/v1/me/sessions");
    await navigate({ to: "/login" });
  };
  const endSession = useMutation({
    mutationFn: (id: string) => api.DELETE("/api/v1/me/sessions/{id}", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't end the session", error),
    onSettled: () => query.refetch(),
  });

  return (
    <Section
      title="Active sessions"
      anchor="sessions"
      text="If you don't recognize a session, log it out and change your password."
      actions={
        <Button variant="quiet" onClick={() => setConfirming(true)}>
          Log out everywhere
        </Button>
      }
    >
      {query.error && <Notice kind="bad">{query.error.message}</Notice>}
      {query.data && (
        <ul className="lines">
          {query.data.sessions.map(({ id, created_at, last_seen_at, current }) => (
            <li key={id} className="flush">
              <span className="row-text">
                {current ? "This browser" : "Another browser"}
                <small>
                  Logged in <TimeAgo at={created_at} />
                  {last_seen_at && !current && (
                    <>
                      , last used <TimeAgo at={last_seen_at} />
                    </>
                  )}
                </small>
              </span>
              {!current && (
                <Button
                  variant="gray"
                  aria-label={`Log out of the session started ${formatTimestamp(created_at)}`}
                  busy={endSession.isPending && endSession.variables === id}
                  onClick={() => endSession.mutate(id)}
                >
                  Log out
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title="Log out everywhere?"
        action="Log out everywhere"
        onConfirm={logOutEverywhere}
      >
        You'll be logged out on all devices immediately, including this one. Unsent replies, drafts, and files
        in this browser will be deleted.
      </ConfirmDialog>
    </Section>
  );
}
