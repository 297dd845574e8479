/** When this person is left alone: for a while, or every night. */

import { useLocation, useNavigate } from "@tanstack/react-router";
import { useAvailability } from "../../app/availability.ts";
import { useIsOffline } from "../../app/network.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { Section } from "../../ui/section.tsx";
import { toast } from "../../ui/toast.tsx";
import { inHours } from "../inbox/time.ts";
import { type OwnHours, OwnHoursField } from "../notifications/recipients/own-hours.tsx";
import { useAreTextsOff } from "./data.ts";
import styles from "./page.module.css";

function useMeaning(): string {
  return useAreTextsOff()
    ? "This counts once texts are switched on again."
    : "While you are away, you get no alerts or texts about ordinary chats, unless nobody else would be told. Emergencies always ring.";
}

/** `hours`: null for somebody without a number. */
export function LeftAlone({ hours, pressed }: { hours: OwnHours | null; pressed: boolean }) {
  const { state, choices } = useAvailability();
  const isOffline = useIsOffline();
  const meaning = useMeaning();
  return (
    <Section title="When I want to be left alone" anchor="alone" text={meaning}>
      <div className={styles.stack}>
        <p role="status">Now: {state}</p>
        <div className={styles.buttons}>
          {choices.map(({ label, run }) => (
            <Button key={label} disabled={isOffline} onClick={run}>
              {label}
            </Button>
          ))}
        </div>
        {hours && <OwnHoursField hours={hours} pressed={pressed} ownLabel="My own" />}
      </div>
    </Section>
  );
}

/** For the app's shortcut. Opening an address changes nothing by itself. */
export function AwayQuestion() {
  const isAsked = useLocation({
    select: ({ searchStr }) => new URLSearchParams(searchStr).get("away") === "2h",
  });
  const navigate = useNavigate();
  const meaning = useMeaning();
  const { change } = useAvailability();
  const close = () => void navigate({ to: "/phone", replace: true });
  const onSuccess = () => {
    toast({ title: "You are away for 2 hours" });
    close();
  };
  return (
    <Dialog open={isAsked} onOpenChange={(open) => !open && close()} title="Away for 2 hours?">
      <p>{meaning}</p>
      <DialogActions>
        <Button onClick={close}>Cancel</Button>
        <Button
          look="primary"
          busy={change.isPending}
          onClick={() => change.mutate(inHours(2), { onSuccess })}
        >
          Yes, I am away
        </Button>
      </DialogActions>
    </Dialog>
  );
}
