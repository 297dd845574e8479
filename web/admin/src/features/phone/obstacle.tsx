/** What keeps every device of this person from ringing, and who can mend it. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { ForTheServer } from "../../ui/fold.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toastError } from "../../ui/toast.tsx";
import { recipientsQuery } from "../notifications/data.ts";
import { useEdit } from "../notifications/recipients/changes.ts";
import { readable } from "../notifications/words.ts";
import { type Alerts, readAlertsAgain, thisDevice, useAreTextsOff } from "./data.ts";
import styles from "./page.module.css";

const PEOPLE = (
  <Link to="/notifications" hash="people">
    Who gets a text
  </Link>
);

export function Obstacle({ alerts }: { alerts: Alerts }) {
  const { public_key, off_because, recipient } = alerts;
  const isAdmin = useMe().role === "admin";
  if (useAreTextsOff())
    return (
      <Notice kind="warning">
        <p>
          Texts are switched off for the whole company, so nothing rings when a customer writes, not even in
          an emergency.{" "}
          {isAdmin ? (
            <>
              Switch them on under <Link to="/notifications">Mobile Notifications</Link>.
            </>
          ) : (
            "Ask an administrator to switch them on."
          )}
        </p>
      </Notice>
    );
  if (!public_key)
    return (
      <div>
        <Notice kind="warning">
          <p>
            This server cannot ring a closed app. You keep getting texts. Ask whoever runs the server to
            switch alerts on.
          </p>
        </Notice>
        {off_because && <ForTheServer>{off_because}</ForTheServer>}
      </div>
    );
  if (recipient?.verified && thisDevice(alerts)?.failing_since)
    return (
      <Notice kind="warning">
        <p>Alerts do not reach this device, so texts come at once. Switch alerts off and on again.</p>
      </Notice>
    );
  if (recipient?.verified) return null;
  if (recipient)
    return (
      <Notice kind="warning">
        <p>
          Nothing rings until your number <bdi>{recipient.phone}</bdi> is confirmed.{" "}
          {isAdmin ? <>Send it a test under {PEOPLE}.</> : "Ask an administrator to confirm it."}
        </p>
      </Notice>
    );
  return (
    <div>
      <Notice kind="warning">
        <p>
          Nothing rings until your mobile number is linked to you.{" "}
          {isAdmin ? (
            <>If it is not listed here, add it under {PEOPLE}.</>
          ) : (
            "Ask an administrator to link your number."
          )}
        </p>
      </Notice>
      {isAdmin && <Unlinked />}
    </div>
  );
}

function Unlinked() {
  const me = useMe();
  const edit = useEdit();
  const free = useQuery(recipientsQuery).data?.filter(({ user_id }) => !user_id) ?? [];
  const link = (id: string) =>
    edit.mutate(
      { id, change: { user_id: me.id } },
      { onSuccess: readAlertsAgain, onError: (error) => toastError("The number was not linked", error) },
    );
  if (free.length === 0) return null;
  return (
    <ul className="lines" aria-label="Numbers that are linked to nobody">
      {free.map(({ id, name, phone }) => (
        <li key={id} className="flush">
          <span className={styles.what}>
            <bdi>{name}</bdi>
            <small>{readable(phone)}</small>
          </span>
          <Button look="quiet" busy={edit.isPending} onClick={() => link(id)}>
            This is mine<span className="unseen">: {name}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
