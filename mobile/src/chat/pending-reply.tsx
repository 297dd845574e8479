import { fileKindTitle } from "@deskbell/core/conversations/file-strings.ts";
import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import type { PendingReply } from "@deskbell/core/live/state.ts";
import { describeReplyConflict, NO_NETWORK, sendStatusText } from "@deskbell/core/live/strings.ts";
import { View } from "react-native";
import { useLive, useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import { Text } from "../ui/text.tsx";
import { Bubble } from "./message.tsx";

/** A reply that is sending, queued, or waiting for the user's decision. */
export function PendingReplyRow({ reply, canEdit = true }: { reply: PendingReply; canEdit?: boolean }) {
  const session = useSession();
  const { clientId, body, files = [], phase, meanwhile, reason } = reply;
  const status = useLive((state) => sendStatusText(state, reply.conversationId));
  const isLast = useLive(
    (state) => blockedReplies(state, reply.conversationId).at(-1)?.clientId === clientId,
  );
  const canCancel = canEdit && isLast && status === NO_NETWORK;

  const dispatch = (type: "retried" | "insisted") => session.engine.dispatch({ type, clientId });
  const edit = canEdit && <Button label="Edit" onPress={() => session.editReply(reply)} />;
  const discard = <Button label="Discard" onPress={() => session.discardReply(reply)} />;

  const renderStatus = () => {
    if (meanwhile) {
      return (
        <Notice
          tone="warning"
          text={`Not sent. ${describeReplyConflict(meanwhile, reply.to)}${meanwhile.said ? `\n“${meanwhile.said}”` : ""}`}
        >
          <Button label="Send anyway" onPress={() => dispatch("insisted")} />
          {edit}
          {discard}
        </Notice>
      );
    }
    if (phase === "refused") {
      return (
        <Notice tone="error" text={`Not sent: ${reason}`}>
          <Button label="Retry" onPress={() => dispatch("retried")} />
          {edit}
          {discard}
        </Notice>
      );
    }
    return (
      <>
        <Text variant="small">{status}</Text>
        {canCancel && (
          <Button
            variant="quiet"
            label="Cancel send"
            disabled={phase === "sending"}
            onPress={() => session.editReply(reply)}
          />
        )}
      </>
    );
  };

  return (
    <View style={{ alignItems: "flex-end", gap: 3 }}>
      <Bubble isReply>
        {[body, ...files.map(({ kind }) => `(${fileKindTitle(kind)})`)].filter(Boolean).join("\n")}
      </Bubble>
      {renderStatus()}
    </View>
  );
}
