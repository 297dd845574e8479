import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { OUTCOME_LABELS } from "@deskbell/core/conversations/outcomes.ts";
import { assigneeName, describePresence, unseenAssignment } from "@deskbell/core/conversations/strings.ts";
import { useIsFocused } from "expo-router";
import { useEffect, useEffectEvent, useState } from "react";
import { ScrollView, StyleSheet } from "react-native";
import { useAppState, useIsOffline, useLive, useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import { Header, Screen } from "../ui/screen.tsx";
import { useNow } from "../ui/use-now.ts";
import { Banners } from "./banners.tsx";
import { Composer, type ComposerMode } from "./composer.tsx";
import { Messages } from "./messages.tsx";
import { MoreActions } from "./more-actions.tsx";
import { type ChatActions, useChatActions } from "./use-chat-actions.ts";

export function Chat({ chat }: { chat: Conversation }) {
  const isActive = useAppState() === "active";
  const [mode, setMode] = useState<ComposerMode>("typing");
  // On an iPhone, the app stays active behind the camera and photo picker.
  const isVisible = useIsFocused() && isActive && mode !== "picking";
  const actions = useChatActions(chat);
  const [hasMore, setHasMore] = useState(false);

  useFollow(chat, isVisible);
  useClaimOnView(chat, isVisible, actions);

  const { phone_uri } = chat;
  return (
    <Screen>
      <Header hasBack title={customerName(chat)} subtitle={useStatusLine(chat)}>
        {!!phone_uri && <Button iconOnly icon="phone" label="Call" onPress={() => actions.call(phone_uri)} />}
        <Button
          iconOnly
          icon="more"
          label="More actions"
          expanded={hasMore}
          onPress={() => setHasMore(!hasMore)}
        />
      </Header>
      {hasMore && <MoreActions chat={chat} actions={actions} onDone={() => setHasMore(false)} />}
      {!!chat.job_details && (
        <ScrollView style={styles.job} contentContainerStyle={styles.bannerList}>
          <Notice text={chat.job_details} />
        </ScrollView>
      )}
      <Messages chat={chat} isVisible={isVisible} onCall={actions.call} />
      <ScrollView
        style={styles.banners}
        contentContainerStyle={styles.bannerList}
        keyboardShouldPersistTaps="handled"
      >
        <Banners chat={chat} actions={actions} />
      </ScrollView>
      <Composer chat={chat} mode={mode} setMode={setMode} />
    </Screen>
  );
}

function useStatusLine(chat: Conversation): string {
  const { userId } = useSession().account;
  const now = useNow();
  const isOffline = useIsOffline();
  const viewer = useLive(
    ({ agents }) => agents.find(({ id, looking_at }) => looking_at === chat.id && id !== userId)?.name,
  );
  const assignee = chat.assignee?.id === userId ? "you" : assigneeName(chat);
  const parts = [
    hasUrgentBadge(chat) && "Urgent",
    chat.outcome && OUTCOME_LABELS[chat.outcome],
    assignee && `Assigned to ${assignee}`,
    isOffline ? "Not connected" : describePresence(chat, now),
    viewer && `${viewer} is also viewing`,
  ];
  return parts.filter(Boolean).join(" · ");
}

/** Loads the chat's messages, starting with the saved ones, and shows teammates that the user is viewing it. */
function useFollow(chat: Conversation, isVisible: boolean): void {
  const { engine, cache } = useSession();
  const conversationId = chat.id;
  const phase = useLive(({ threads }) => threads[conversationId]?.phase);

  useEffect(() => engine.open(chat), [engine, chat]);

  useEffect(() => {
    const messages = cache.messages(conversationId);
    if (phase === "failed" || (phase === "loading" && messages.length > 0)) {
      engine.dispatch({ type: "recalled", conversationId, messages });
    }
  }, [engine, cache, conversationId, phase]);

  useEffect(() => {
    if (!isVisible) {
      return;
    }
    engine.dispatch({ type: "looked", conversationId });
    return () => engine.dispatch({ type: "looked", conversationId: null });
  }, [engine, conversationId, isVisible]);
}

/** Viewing an assigned chat claims it, so the assignee isn't texted. An emergency needs a deliberate claim. */
function useClaimOnView(chat: Conversation, isVisible: boolean, actions: ChatActions): void {
  const { userId } = useSession().account;
  const assignment = chat.escalating ? undefined : unseenAssignment(userId, chat)?.id;
  const isLoaded = useLive(({ threads }) => threads[chat.id]?.isCached === false);
  const claim = useEffectEvent(() => actions.run({ do: "claim" }));
  useEffect(() => {
    if (assignment && isLoaded && isVisible) {
      claim();
    }
  }, [assignment, isLoaded, isVisible]);
}

const styles = StyleSheet.create({
  // With large text, the banners scroll instead of hiding the messages.
  banners: { flexGrow: 0, maxHeight: "35%" },
  job: { flexGrow: 0, maxHeight: "20%" },
  bannerList: { gap: 6, paddingHorizontal: 12 },
});
