/** Booked, Lost, and Not a lead. Choosing the current outcome clears it. */

import type { Conversation, Outcome } from "@deskbell/core/api/types.ts";
import { OUTCOME_LABELS, OUTCOMES } from "@deskbell/core/conversations/outcomes.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./customer-details.module.css";

/** Saves each choice at once. */
export function ChatOutcome({ conversation }: { conversation: Conversation }) {
  const { setOutcome } = useChatActions();
  return (
    <OutcomeButtons
      value={conversation.outcome ?? null}
      onChange={(next) => setOutcome(conversation, next)}
    />
  );
}

interface Props {
  value: Outcome | null;
  onChange: (outcome: Outcome | null) => void;
}

export function OutcomeButtons({ value, onChange }: Props) {
  return (
    <div className={styles.outcomes} role="group" aria-label="Outcome">
      {OUTCOMES.map((outcome) => {
        const isCurrent = outcome === value;
        return (
          <OnlineOnlyButton
            key={outcome}
            variant={isCurrent ? "primary" : "plain"}
            small
            aria-pressed={isCurrent}
            onClick={() => onChange(isCurrent ? null : outcome)}
          >
            {OUTCOME_LABELS[outcome]}
          </OnlineOnlyButton>
        );
      })}
    </div>
  );
}
