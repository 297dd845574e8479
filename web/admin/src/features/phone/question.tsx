/** Offers push notifications after the user sends a reply, when the benefit is clear. */
import { useEffect, useRef, useState } from "react";
import { useMe } from "../../app/session.ts";
import { useLive } from "../../live/provider.tsx";
import { Button } from "../../ui/button.tsx";
import { toastError } from "../../ui/toast.tsx";
import { switchOn } from "./device.ts";
import { alertsHere, keepWish } from "./here.ts";
import styles from "./question.module.css";

export function AlertQuestion() {
  const { id } = useMe();
  const unsent = useLive(({ outbox }) => outbox.filter(({ phase }) => phase !== "elsewhere").length);
  const before = useRef(unsent);
  const [isAsked, ask] = useState(false);
  useEffect(() => {
    if (unsent < before.current && alertsHere(id) === "undecided") ask(true);
    before.current = unsent;
  }, [unsent, id]);
  // The prompt covers the page, so an outside click dismisses it until the next reply.
  const question = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const giveWay = ({ target }: Event) => question.current?.contains(target as Node) || ask(false);
    addEventListener("pointerdown", giveWay);
    return () => removeEventListener("pointerdown", giveWay);
  }, []);
  const answer = (yes: boolean) => {
    ask(false);
    if (yes) switchOn(id).catch((error: unknown) => toastError("Couldn't turn on push notifications", error));
    else keepWish(id, { on: false });
    document.getElementById("content")?.focus();
  };
  return (
    <div role="status">
      {isAsked && (
        <div ref={question} className={styles.question}>
          <p>Get notified of new messages on this device?</p>
          <Button small onClick={() => answer(true)}>
            Yes
          </Button>
          <Button small look="quiet" onClick={() => answer(false)}>
            No
          </Button>
        </div>
      )}
    </div>
  );
}
