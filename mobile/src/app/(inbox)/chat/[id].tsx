import { Problem } from "@deskbell/core/api/problem.ts";
import { useQuery } from "@tanstack/react-query";
import { useLocalSearchParams } from "expo-router";
import { useEffect } from "react";
import { ActivityIndicator } from "react-native";
import { Chat } from "../../../chat/chat.tsx";
import { PendingReplyRow } from "../../../chat/pending-reply.tsx";
import { useLive, useSession } from "../../../session/provider.tsx";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Header, Page, Screen } from "../../../ui/screen.tsx";

export default function ChatScreen() {
  const { id } = useLocalSearchParams<{ id: string }>();
  const session = useSession();
  const { data: chat, error, refetch } = useQuery(session.inbox.conversationQuery(id));
  const outbox = useLive((state) => state.outbox);

  const isDeleted = Problem.is(error, "conversation_not_found");
  useEffect(() => {
    if (isDeleted) {
      session.forgetChat(id);
    }
  }, [session, id, isDeleted]);

  if (chat && !isDeleted) {
    return <Chat key={id} chat={chat} />;
  }

  return (
    <Screen>
      <Header hasBack title="Chat" />
      <Page>
        {!error && <ActivityIndicator />}
        {isDeleted ? (
          <Notice text="This chat was deleted." />
        ) : (
          <ErrorNotice error={error}>
            <Button label="Try again" onPress={() => refetch()} />
          </ErrorNotice>
        )}
        {outbox.map(
          (reply) =>
            reply.conversationId === id && (
              <PendingReplyRow key={reply.clientId} reply={reply} canEdit={!isDeleted} />
            ),
        )}
      </Page>
    </Screen>
  );
}
