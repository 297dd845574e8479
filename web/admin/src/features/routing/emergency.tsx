/** Who else is told of an emergency, and from when phones are called. */
import { Link } from "@tanstack/react-router";
import { SelectField } from "../../ui/field.tsx";
import { ForTheServer } from "../../ui/fold.tsx";
import { Section } from "../../ui/section.tsx";
import type { Part } from "./form.tsx";
import styles from "./page.module.css";
import type { Routing } from "./types.ts";

/** Those at which an emergency rings anyway. */
const MINUTES = [0, 3, 10, 30];

export function Emergency({ stored: { can_call, hears_keys }, value, set, readOnly }: Part) {
  const { urgent, groups } = value;
  // What cannot be done can still be switched off.
  const choice = (label: string, field: keyof Routing["urgent"], isPossible = true) => (
    <SelectField
      label={label}
      hint={!isPossible && "This server has no number to call from."}
      disabled={readOnly || (!isPossible && typeof urgent[field] !== "number")}
      value={urgent[field] ?? ""}
      onChange={({ target }) =>
        set({ urgent: { ...urgent, [field]: target.value ? Number(target.value) : null } })
      }
    >
      {MINUTES.map((minutes) => (
        <option key={minutes} value={minutes} disabled={!isPossible}>
          {minutes === 0 ? "at once" : `after ${minutes} minutes`}
        </option>
      ))}
      <option value="">never</option>
    </SelectField>
  );
  return (
    <Section title="In an emergency" anchor="emergency" text="While nobody answers:">
      <div className={styles.stack}>
        <div className={styles.steps}>
          {groups.length > 0 && choice("Tell the owner too", "owner_after_min")}
          {groups.length > 0 && choice("Tell everybody", "everybody_after_min")}
          {choice("Call", "call_after_min", can_call)}
        </div>
        {can_call && (
          <p className={styles.soft}>
            A call can wake somebody whom a text does not. Whoever was texted at an earlier step is called
            too.{" "}
            {hears_keys
              ? "The call reads the customer's words aloud, and 1 takes the chat."
              : "The call reads the customer's words aloud. Pressing 1 does not work on this server: they take the chat by the link in their text."}
          </p>
        )}
        {can_call && !readOnly && typeof urgent.call_after_min === "number" && (
          <p className={styles.soft}>
            Try “Call me now” and “Save as contact” in each person's menu under{" "}
            <Link to="/notifications" hash="people">
              Who gets a text
            </Link>
            . Twilio bills calls by the minute; the panel's costs count texts only.
          </p>
        )}
        {!readOnly && !(can_call && hears_keys) && (
          <ForTheServer>
            {can_call
              ? "Pressing 1 needs PUBLIC_NOTIFIER_URL."
              : "Calls need a Twilio account and a number that can call: TWILIO_PHONE_NUMBER, or else TWILIO_CALL_NUMBER."}
          </ForTheServer>
        )}
      </div>
    </Section>
  );
}
