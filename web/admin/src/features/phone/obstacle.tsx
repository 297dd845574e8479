/** Explains why the user can't get push notifications and who can fix it. */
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
    Recipients
  </Link>
);

export function Obstacle({ alerts }: { alerts: Alerts }) {
  const { public_key, off_because, recipient } = alerts;
  const isAdmin = useMe().role === "admin";
  if (useAreTextsOff())
    return (
      <Notice kind="warning">
        <p>
          Texts and push notifications are off for your business, even for urgent chats.{" "}
          {isAdmin ? (
            <>
              Turn them on in <Link to="/notifications">Mobile Notifications</Link>.
            </>
          ) : (
            "Ask an administrator to turn them on."
          )}
        </p>
      </Notice>
    );
  if (!public_key)
    return (
      <div>
        <Notice kind="warning">
          <p>
            This server can't send push notifications while the app is closed. Ask your server administrator
            to turn them on. You'll still get texts.
          </p>
        </Notice>
        {off_because && <ForTheServer>{off_because}</ForTheServer>}
      </div>
    );
  if (recipient?.verified && thisDevice(alerts)?.failing_since)
    return (
      <Notice kind="warning">
        <p>
          Push notifications aren't reaching this device, so texts are sent without a delay. Turn push
          notifications off and back on.
        </p>
      </Notice>
    );
  if (recipient?.verified) return null;
  if (recipient)
    return (
      <Notice kind="warning">
        <p>
          You won't get notifications until your number <bdi>{recipient.phone}</bdi> is confirmed.{" "}
          {isAdmin ? <>Send it a test from {PEOPLE}.</> : "Ask an administrator to confirm it."}
        </p>
      </Notice>
    );
  return (
    <div>
      <Notice kind="warning">
        <p>
          You won't get notifications until your mobile number is linked to your account.{" "}
          {isAdmin ? (
            <>If it isn't listed here, add it in {PEOPLE}.</>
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
      { onSuccess: readAlertsAgain, onError: (error) => toastError("Couldn't link number", error) },
    );
  if (free.length === 0) return null;
  return (
    <ul className="lines" aria-label="Unlinked numbers">
      {free.map(({ id, name, phone }) => (
        <li key={id} className="flush">
          <span className={styles.what}>
            <bdi>{name}</bdi>
            <small>{readable(phone)}</small>
          </span>
          <Button look="quiet" busy={edit.isPending} onClick={() => link(id)}>
            Link to me<span className="unseen">: {name}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
