/** Escalation settings: when to notify more people about an urgent chat, and when to call. */
import { Link } from "@tanstack/react-router";
import { SelectField } from "../../ui/field.tsx";
import { ForTheServer } from "../../ui/fold.tsx";
import { Section } from "../../ui/section.tsx";
import type { Part } from "./form.tsx";
import styles from "./page.module.css";
import type { Routing } from "./types.ts";

/** Matches the notification schedule for urgent chats. */
const MINUTES = [0, 3, 10, 30];

export function Emergency({ stored: { can_call, hears_keys }, value, set, readOnly }: Part) {
  const { urgent, groups } = value;
  // An unavailable option can still be turned off.
  const choice = (label: string, field: keyof Routing["urgent"], isPossible = true) => (
    <SelectField
      label={label}
      hint={!isPossible && "Calling isn't set up on this server."}
      disabled={readOnly || (!isPossible && typeof urgent[field] !== "number")}
      value={urgent[field] ?? ""}
      onChange={({ target }) =>
        set({ urgent: { ...urgent, [field]: target.value ? Number(target.value) : null } })
      }
    >
      {MINUTES.map((minutes) => (
        <option key={minutes} value={minutes} disabled={!isPossible}>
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
          {groups.length > 0 && choice("Notify the owner", "owner_after_min")}
          {groups.length > 0 && choice("Notify everyone", "everybody_after_min")}
          {choice("Call", "call_after_min", can_call)}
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
        {!readOnly && !(can_call && hears_keys) && (
          <ForTheServer>
            {can_call
              ? "Set PUBLIC_NOTIFIER_URL so recipients can press 1 to claim a chat."
              : "Calls require a Twilio account and a voice-capable number. Set TWILIO_PHONE_NUMBER or TWILIO_CALL_NUMBER."}
          </ForTheServer>
        )}
      </div>
    </Section>
  );
}
