import type { Conversation } from "@deskbell/core/api/types.ts";
import type { Command } from "@deskbell/core/conversations/commands.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { OUTCOME_LABELS, OUTCOMES } from "@deskbell/core/conversations/outcomes.ts";
import { useState } from "react";
import { Linking, ScrollView, StyleSheet } from "react-native";
import { useSession } from "../session/provider.tsx";
import { Button, ButtonRow } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import { Text } from "../ui/text.tsx";
import { useColors } from "../ui/theme.ts";
import type { ChatActions } from "./use-chat-actions.ts";

interface Props {
  chat: Conversation;
  actions: ChatActions;
  onDone: () => void;
}

export function MoreActions({ chat, actions, onDone }: Props) {
  const { origin } = useSession().account;
  const [isConfirming, setConfirming] = useState(false);

  const run = (command: Command) => {
    actions.run(command);
    onDone();
  };
  const close = () => run({ do: "close", seen: actions.seen });

  const contact = [chat.name, chat.phone, chat.email].filter(Boolean).join("\n");
  return (
    <ScrollView
      style={[styles.panel, { borderColor: useColors().line }]}
      contentContainerStyle={styles.content}
      keyboardShouldPersistTaps="handled"
    >
      {!!contact && <Text selectable>{contact}</Text>}
      <ButtonRow>
        {OUTCOMES.map((outcome) => (
          <Button
            key={outcome}
            label={OUTCOME_LABELS[outcome]}
            {...(outcome === chat.outcome && { variant: "primary" })}
            onPress={() =>
              actions.run({ do: "setOutcome", outcome: outcome === chat.outcome ? null : outcome })
            }
          />
        ))}
      </ButtonRow>
      {isConfirming ? (
        <Notice
          tone="warning"
          text="This customer is still waiting. If you close the chat, no one will be reminded to reply."
        >
          <Button label="Close anyway" onPress={close} />
          <Button label="Cancel" onPress={onDone} />
        </Notice>
      ) : (
        <ButtonRow>
          {chat.status === "closed" ? (
            <Button label={chat.blocked ? "Unblock" : "Reopen chat"} onPress={() => run({ do: "reopen" })} />
          ) : (
            <Button label="Close chat" onPress={chat.waiting_since ? () => setConfirming(true) : close} />
          )}
          {!!chat.waiting_since && (
            <Button
              label="No reply needed"
              onPress={() => run({ do: "markNoReplyNeeded", seen: actions.seen })}
            />
          )}
          {hasUrgentBadge(chat) && (
            <Button label="Not urgent" onPress={() => run({ do: "markNotUrgent", seen: actions.seen })} />
          )}
          {hasUrgentBadge(chat) && <Button label="Pass to the team" onPress={() => run({ do: "pass" })} />}
          {!hasUrgentBadge(chat) && chat.status !== "closed" && (
            <Button label="Mark urgent" onPress={() => run({ do: "markUrgent" })} />
          )}
          <Button label="Open in admin panel" onPress={() => Linking.openURL(`${origin}/inbox/${chat.id}`)} />
        </ButtonRow>
      )}
    </ScrollView>
  );
}

const styles = StyleSheet.create({
  panel: { flexGrow: 0, maxHeight: "45%", borderBottomWidth: 1 },
  content: { gap: 8, padding: 12 },
});
