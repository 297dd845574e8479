/** What happens when a customer calls the business's Twilio number. */

import { Link } from "@tanstack/react-router";
import { RadioGroup } from "../../ui/radio-group.tsx";
import { Section } from "../../ui/section.tsx";
import { ConnectLink } from "../connections/connect-link.tsx";
import type { RoutingSectionProps } from "./form.tsx";
import styles from "./page.module.css";

const OPTIONS = [
  {
    id: "ring_first",
    label: "Ring first",
    hint: "Rings whoever is on call, or else the owner, for 20 seconds. They press 1 to answer. No one is rung during their quiet hours.",
  },
  {
    id: "take_message",
    label: "Only take a message",
    hint: "Choose this if your main line forwards its unanswered calls here.",
  },
] as const;

export function IncomingCallsSection({ stored, value, set, readOnly }: RoutingSectionProps) {
  return (
    <Section
      title="Incoming calls"
      anchor="calls"
      text="If a customer calls your Twilio number and no one answers, what they say becomes a chat."
    >
      <div className={styles.stack}>
        <RadioGroup
          label="When a customer calls"
          variant="cards"
          options={OPTIONS}
          value={value.incoming_calls ?? "ring_first"}
          disabled={readOnly}
          onChange={(incoming_calls) => set({ incoming_calls })}
        />
        {!stored.hears_keys && (
          <p className={styles.soft}>
            Incoming calls aren't set up on this server. <ConnectLink account="Twilio" />
          </p>
        )}
        <p className={styles.soft}>
          To have Deskbell call your team about urgent chats, go to{" "}
          <Link to="/notifications/routing" hash="emergency">
            Escalation
          </Link>
          .
        </p>
      </div>
    </Section>
  );
}
