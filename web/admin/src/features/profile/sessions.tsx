/** Lists the user's active sessions. */
import { useMutation, useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { offline } from "../../offline/part.ts";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { Ago } from "../../ui/time.tsx";
import { toastError } from "../../ui/toast.tsx";
import { exactly } from "../../ui/when.ts";
import styles from "./page.module.css";
import { sessionsQuery } from "./queries.ts";

export function Sessions() {
  const read = useQuery(sessionsQuery);
  const navigate = useNavigate();
  const [asked, setAsked] = useState(false);
  const leave = async () => {
    await (await offline()).logOut("/api/v1/me/sessions");
    await navigate({ to: "/login" });
  };
  const end = useMutation({
    mutationFn: (id: string) => api.DELETE("/api/v1/me/sessions/{id}", { params: { path: { id } } }),
    onError: (error) => toastError("Couldn't end the session", error),
    onSettled: () => read.refetch(),
  });
  return (
    <Section
      title="Active sessions"
      anchor="sessions"
      text="If you don't recognize a session, log it out and change your password."
      actions={
        <Button look="quiet" onClick={() => setAsked(true)}>
          Log out everywhere
        </Button>
      }
    >
      {read.error && <Notice kind="bad">{read.error.message}</Notice>}
      {read.data && (
        <ul className="lines">
          {read.data.sessions.map(({ id, created_at, last_seen_at, current }) => (
            <li key={id} className="flush">
              <span className={styles.what}>
                {current ? "This browser" : "Another browser"}
                <small>
                  Logged in <Ago at={created_at} />
                  {last_seen_at && !current && (
                    <>
                      , last used <Ago at={last_seen_at} />
                    </>
                  )}
                </small>
              </span>
              {!current && (
                <Button
                  look="grey"
                  aria-label={`Log out of the session started ${exactly(created_at)}`}
                  busy={end.isPending && end.variables === id}
                  onClick={() => end.mutate(id)}
                >
                  Log out
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      <Confirm
        open={asked}
        onClose={() => setAsked(false)}
        title="Log out everywhere?"
        action="Log out everywhere"
        run={leave}
      >
        You'll be logged out on all devices immediately, including this one. Unsent replies, drafts, and files
        in this browser will be deleted.
      </Confirm>
    </Section>
  );
}
