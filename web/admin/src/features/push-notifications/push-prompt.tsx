/** Offers push notifications after the user sends a reply, when the benefit is clear. */
import { useEffect, useRef, useState } from "react";
import { useMe } from "../../app/session.ts";
import { useLive } from "../../live/provider.tsx";
import { Button } from "../../ui/button.tsx";
import { toastError } from "../../ui/toast.tsx";
import { getPushStatus, setPushPreference } from "./preference.ts";
import styles from "./push-prompt.module.css";
import { enablePush } from "./subscription.ts";

export function PushPrompt() {
  const { id } = useMe();
  // A reply that's "elsewhere" is being sent by another tab.
  const unsent = useLive(({ outbox }) => outbox.filter(({ phase }) => phase !== "elsewhere").length);
  const previous = useRef(unsent);
  const [isOpen, setOpen] = useState(false);

  useEffect(() => {
    const hasJustReplied = unsent < previous.current;
    if (hasJustReplied && getPushStatus(id) === "undecided") {
      setOpen(true);
    }
    previous.current = unsent;
  }, [unsent, id]);

  // The prompt covers a corner of the page, so an outside click dismisses it until the next reply.
  const promptRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const dismissIfOutside = ({ target }: Event) => {
      if (!promptRef.current?.contains(target as Node)) {
        setOpen(false);
      }
    };
    addEventListener("pointerdown", dismissIfOutside);
    return () => removeEventListener("pointerdown", dismissIfOutside);
  }, []);

  const respond = (yes: boolean) => {
    setOpen(false);
    if (yes) {
      enablePush(id).catch((error: unknown) => toastError("Couldn't turn on push notifications", error));
    } else {
      setPushPreference(id, { on: false });
    }
    document.getElementById("content")?.focus();
  };

  return (
    <div role="status">
      {isOpen && (
        <div ref={promptRef} className={styles.question}>
          <p>Get notified of new messages on this device?</p>
          <Button small onClick={() => respond(true)}>
            Yes
          </Button>
          <Button small variant="quiet" onClick={() => respond(false)}>
            No
          </Button>
        </div>
      )}
    </div>
  );
}
