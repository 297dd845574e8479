/** Explains why the user can't get push notifications and who can fix it. */

import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { OperatorDetails } from "../../ui/disclosure.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toastError } from "../../ui/toast.tsx";
import { recipientsQuery } from "../notifications/queries.ts";
import { useEditRecipient } from "../notifications/recipients/mutations.ts";
import {
  currentDevice,
  type PushSettings,
  refetchPushSettings,
  useAreTextsOff,
  useGetsTexts,
} from "./queries.ts";

const RECIPIENTS_LINK = (
  <Link to="/notifications" hash="people">
    Recipients
  </Link>
);

export function PushWarning({ pushSettings }: { pushSettings: PushSettings }) {
  const { public_key, off_because, recipient } = pushSettings;
  const isAdmin = useMe().role === "admin";
  const getsTexts = useGetsTexts();

  if (useAreTextsOff()) {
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
  }

  if (!public_key) {
    return (
      <div>
        <Notice kind="warning">
          <p>
            This server can't send push notifications while the app is closed.{" "}
            {getsTexts && "You'll still get texts."}
          </p>
        </Notice>
        {off_because && <OperatorDetails>{off_because}</OperatorDetails>}
      </div>
    );
  }

  if (recipient?.verified && currentDevice(pushSettings)?.failing_since) {
    return (
      <Notice kind="warning">
        <p>
          Push notifications aren't reaching this device, so texts are sent without a delay. Turn push
          notifications off and back on.
        </p>
      </Notice>
    );
  }

  if (recipient?.verified) {
    return null;
  }
  if (recipient) {
    return (
      <Notice kind="warning">
        <p>
          You won't get notifications until your number <bdi>{formatPhone(recipient.phone)}</bdi> is
          confirmed.{" "}
          {isAdmin ? <>Send it a test from {RECIPIENTS_LINK}.</> : "Ask an administrator to confirm it."}
        </p>
      </Notice>
    );
  }

  return (
    <div>
      <Notice kind="warning">
        <p>
          You won't get notifications until your mobile number is linked to your account.{" "}
          {isAdmin ? (
            <>If it isn't listed here, add it in {RECIPIENTS_LINK}.</>
          ) : (
            "Ask an administrator to link your number."
          )}
        </p>
      </Notice>
      {isAdmin && <UnlinkedNumbers />}
    </div>
  );
}

function UnlinkedNumbers() {
  const me = useMe();
  const edit = useEditRecipient();
  const unlinked = useQuery(recipientsQuery).data?.filter(({ user_id }) => !user_id) ?? [];

  const link = (id: string) =>
    edit.mutate(
      { id, change: { user_id: me.id } },
      { onSuccess: refetchPushSettings, onError: (error) => toastError("Couldn't link number", error) },
    );

  if (unlinked.length === 0) {
    return null;
  }
  return (
    <ul className="lines" aria-label="Unlinked numbers">
      {unlinked.map(({ id, name, phone }) => (
        <li key={id} className="flush">
          <span className="row-text">
            <bdi>{name}</bdi>
            <small>{formatPhone(phone)}</small>
          </span>
          <Button variant="quiet" busy={edit.isPending} onClick={() => link(id)}>
            Link to me<span className="unseen">: {name}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
