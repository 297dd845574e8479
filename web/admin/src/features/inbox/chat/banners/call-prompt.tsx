/** Asks how a call went, after a tap on any phone number in the chat. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { useEffect, useState } from "react";
import { useChatActions } from "../../use-chat-actions.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./status-banners.module.css";

export function CallPrompt({ conversation }: { conversation: Conversation }) {
  const actions = useChatActions();
  const [calledId, setCalledId] = useState<string>();

  useEffect(() => {
    const onClick = ({ target }: MouseEvent) => {
      if (target instanceof Element && target.closest("a[href^='tel:']")) {
        setCalledId(conversation.id);
      }
    };
    document.addEventListener("click", onClick);
    return () => document.removeEventListener("click", onClick);
  }, [conversation.id]);

  if (calledId !== conversation.id) {
    return null;
  }

  const log = (spoke: boolean) => actions.logCall(conversation, spoke, () => setCalledId(undefined));
  return (
    <div className={styles.call} role="status">
      <OnlineOnlyButton variant="primary" busy={actions.busy} onClick={() => log(true)}>
        I spoke to them
      </OnlineOnlyButton>
      <OnlineOnlyButton busy={actions.busy} onClick={() => log(false)}>
        No answer
      </OnlineOnlyButton>
    </div>
  );
}
