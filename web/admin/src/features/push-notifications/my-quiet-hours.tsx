/** The user's away status and quiet hours. */

import { inHours } from "@deskbell/core/time/calendar.ts";
import { useLocation, useNavigate } from "@tanstack/react-router";
import { useAvailability } from "../../app/availability.ts";
import { useIsOffline } from "../../app/offline-status.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { Section } from "../../ui/section.tsx";
import { toast } from "../../ui/toast.tsx";
import { QuietHoursField, type RecipientQuietHours } from "../notifications/recipients/quiet-hours-field.tsx";
import styles from "./page.module.css";
import { useAreTextsOff } from "./queries.ts";

function useAwayDescription(): string {
  return useAreTextsOff()
    ? "This takes effect when notifications are turned back on."
    : "While you're away, you won't get push notifications or texts unless a chat is urgent or no one else can be notified.";
}

/** `hours` is null if the user has no linked number. */
export function MyQuietHours({
  hours,
  submitted,
}: {
  hours: RecipientQuietHours | null;
  submitted: boolean;
}) {
  const { state, choices } = useAvailability();
  const isOffline = useIsOffline();
  const description = useAwayDescription();

  return (
    <Section title="My quiet hours" anchor="alone" text={description}>
      <div className={styles.stack}>
        <p role="status">Status: {state}</p>
        <div className="buttons">
          {choices.map(({ label, run }) => (
            <Button key={label} disabled={isOffline} onClick={run}>
              {label}
            </Button>
          ))}
        </div>
        {hours && <QuietHoursField hours={hours} submitted={submitted} customLabel="Custom" />}
      </div>
    </Section>
  );
}

/** Confirms the app's Away shortcut, so that opening a URL has no side effects. */
export function AwayDialog() {
  const isOpen = useLocation({
    select: ({ searchStr }) => new URLSearchParams(searchStr).get("away") === "2h",
  });
  const navigate = useNavigate();
  const description = useAwayDescription();
  const { change } = useAvailability();

  const close = () => void navigate({ to: "/phone", replace: true });
  const onSuccess = () => {
    toast({ title: "You're away for 2 hours" });
    close();
  };

  return (
    <Dialog open={isOpen} onClose={close} title="Set yourself as away for 2 hours?">
      <p>{description}</p>
      <DialogActions>
        <Button onClick={close}>Cancel</Button>
        <Button
          variant="primary"
          busy={change.isPending}
          onClick={() => change.mutate(inHours(2), { onSuccess })}
        >
          Set as away
        </Button>
      </DialogActions>
    </Dialog>
  );
}
