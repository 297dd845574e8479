/** Escalation settings: when to notify more people about an urgent chat, and when to call. */

import { Link } from "@tanstack/react-router";
import { OperatorDetails } from "../../ui/disclosure.tsx";
import { SelectField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import { ConnectLink } from "../connections/connect-link.tsx";
import type { RoutingSectionProps } from "./form.tsx";
import styles from "./page.module.css";
import type { Routing } from "./types.ts";

/** Matches the notification schedule for urgent chats. */
const DELAY_OPTIONS_MIN = [0, 3, 10, 30];

export function EscalationSection({
  stored: { can_call, hears_keys },
  value,
  set,
  readOnly,
}: RoutingSectionProps) {
  const { urgent, groups } = value;

  // An unavailable option can still be turned off.
  const delayField = (label: string, field: keyof Routing["urgent"], isAvailable = true) => (
    <SelectField
      label={label}
      hint={!isAvailable && "Calling isn't set up on this server."}
      disabled={readOnly || (!isAvailable && typeof urgent[field] !== "number")}
      value={urgent[field] ?? ""}
      onChange={({ target }) =>
        set({ urgent: { ...urgent, [field]: target.value ? Number(target.value) : null } })
      }
    >
      {DELAY_OPTIONS_MIN.map((minutes) => (
        <option key={minutes} value={minutes} disabled={!isAvailable}>
          {minutes === 0 ? "Immediately" : `After ${minutes} minutes`}
        </option>
      ))}
      <option value="">Never</option>
    </SelectField>
  );

  return (
    <Section
      title="Escalation"
      anchor="emergency"
      text="Choose what happens when no one replies to an urgent chat."
    >
      <div className={styles.stack}>
        <div className={styles.steps}>
          {groups.length > 0 && delayField("Notify the owner", "owner_after_min")}
          {groups.length > 0 && delayField("Notify everyone", "everybody_after_min")}
          {delayField("Call", "call_after_min", can_call)}
        </div>
        {can_call && (
          <p className={styles.soft}>
            Calls are harder to sleep through than texts. Anyone texted in an earlier step is also called.{" "}
            {hears_keys
              ? "They'll hear the customer's message and can press 1 to claim the chat."
              : "They'll hear the customer's message. Pressing 1 isn't set up on this server, so they'll need the link in their text to claim the chat."}
          </p>
        )}
        {can_call && !readOnly && typeof urgent.call_after_min === "number" && (
          <p className={styles.soft}>
            To make sure calls ring, use “Save as contact” and “Place test call” in each person's menu under{" "}
            <Link to="/notifications" hash="people">
              Recipients
            </Link>
            . Twilio bills calls by the minute. Deskbell's cost estimates only include texts.
          </p>
        )}
        {!readOnly && !can_call && (
          <p>
            Calls require a voice-capable Twilio number. <ConnectLink account="Twilio" />
          </p>
        )}
        {!readOnly && can_call && !hears_keys && (
          <OperatorDetails>
            Set PUBLIC_NOTIFIER_URL so recipients can press 1 to claim a chat.
          </OperatorDetails>
        )}
      </div>
    </Section>
  );
}
