/** Reading an emergency doesn't stop its escalation, so this offers the action that does. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./status-banners.module.css";

export function ClaimPrompt({ conversation }: { conversation: Conversation }) {
  const actions = useChatActions();
  if (!conversation.escalating) {
    return null;
  }
  return (
    <div className={styles.call}>
      <OnlineOnlyButton variant="primary" busy={actions.busy} onClick={() => actions.claim(conversation)}>
        Claim emergency
      </OnlineOnlyButton>
    </div>
  );
}
