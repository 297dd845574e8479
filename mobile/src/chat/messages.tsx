import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import type { PendingReply } from "@deskbell/core/live/state.ts";
import { newThread, seqBeforeFirst, visibleMessages } from "@deskbell/core/live/thread.ts";
import { formatLogTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { ActivityIndicator, FlatList, StyleSheet } from "react-native";
import { dismissChatNotifications } from "../device/notifications.ts";
import { useLive, useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import { Text } from "../ui/text.tsx";
import { type ChatEvent, eventsQuery, withEvents } from "./events.ts";
import { MessageRow } from "./message.tsx";
import { PendingReplyRow } from "./pending-reply.tsx";
import { useScrollToMatch } from "./use-scroll-to-match.ts";

/** How far from the latest message still counts as viewing it. */
const END_MARGIN = 80;

type Row = Message | ChatEvent | PendingReply;

const rowId = (row: Row) => ("clientId" in row ? row.clientId : row.id);

interface Props {
  chat: Conversation;
  isVisible: boolean;
  onCall: (phoneUri: string) => void;
}

export function Messages({ chat, isVisible, onCall }: Props) {
  const { engine, server, queries } = useSession();
  const { id } = chat;
  const thread = useLive(({ threads }) => threads[id]) ?? newThread(chat.last_seq);
  const pending = useLive(({ outbox }) => outbox).filter(({ conversationId }) => conversationId === id);
  const { data: events = [], isPending } = useQuery(eventsQuery(server.api, queries, id));

  const list = useRef<FlatList<Row>>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const scrollToEnd = () => list.current?.scrollToOffset({ offset: 0 });

  const newestReply = pending.at(-1)?.clientId;
  useEffect(() => {
    if (newestReply) {
      list.current?.scrollToOffset({ offset: 0 });
    }
  }, [newestReply]);

  const isShowingLatest = isVisible && isAtEnd && thread.isCached === false;
  useMarkSeen(id, isShowingLatest ? thread.upTo : 0);

  const rows = [...withEvents(visibleMessages(thread), events), ...pending].reverse();
  const loadOlder = () => engine.dispatch({ type: "older_wanted", conversationId: id });
  const onScrollToIndexFailed = useScrollToMatch({
    list,
    ids: rows.map(rowId),
    isReady: thread.phase === "ready" && !thread.isCached && !isPending,
    loadOlder,
  });

  const typing = thread.isVisitorTyping ? customerName(chat) : thread.typingAgent?.name;
  const isBehind = thread.isCached && thread.upTo < chat.last_seq;

  return (
    <>
      <FlatList<Row>
        ref={list}
        inverted
        data={rows}
        extraData={chat}
        keyExtractor={rowId}
        onScrollToIndexFailed={onScrollToIndexFailed}
        style={styles.list}
        contentContainerStyle={styles.content}
        keyboardShouldPersistTaps="handled"
        onScroll={({ nativeEvent }) => setAtEnd(nativeEvent.contentOffset.y < END_MARGIN)}
        renderItem={({ item }) => {
          if ("clientId" in item) {
            return <PendingReplyRow reply={item} />;
          }
          if ("seq" in item) {
            return <MessageRow message={item} chat={chat} thread={thread} onCall={onCall} />;
          }

          const time = formatLogTime(item.created_at, Date.now());
          if (item.noteBy) {
            return (
              <Notice tone="warning" text={`Internal note from ${item.noteBy}, ${time}\n${item.text}`} />
            );
          }
          return <Text variant="small" style={styles.change}>{`${item.text} · ${time}`}</Text>;
        }}
        ListHeaderComponent={
          <>
            {thread.phase === "loading" && <ActivityIndicator />}
            {isBehind && (
              <Notice text={`Newer messages haven't loaded. The latest is: ${chat.preview?.body}`} />
            )}
            {!!typing && <Text variant="small">{typing} is typing…</Text>}
          </>
        }
        ListFooterComponent={
          seqBeforeFirst(thread) > 0 ? (
            <Button
              variant="quiet"
              label="Show earlier messages"
              busy={thread.loadingOlder}
              onPress={loadOlder}
            />
          ) : undefined
        }
      />
      {!isAtEnd && thread.lastSeq > thread.seenByAgent && (
        <Button variant="quiet" icon="down" label="New messages" onPress={scrollToEnd} />
      )}
    </>
  );
}

/** Seeing a chat cancels the backup text, so `seq` must be 0 unless that message is on screen. */
function useMarkSeen(chat: string, seq: number): void {
  const { engine } = useSession();
  const isLive = useLive(({ connection }) => connection === "live");
  useEffect(() => {
    if (seq === 0 || !isLive) {
      return;
    }
    engine.markSeen(chat, seq);
    dismissChatNotifications(chat);
  }, [engine, chat, seq, isLive]);
}

const styles = StyleSheet.create({
  change: { textAlign: "center" },
  list: { flex: 1 },
  content: { gap: 10, padding: 12 },
});
