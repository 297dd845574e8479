import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { hasUrgentBadge } from "@deskbell/core/conversations/filter-and-sort.ts";
import { assigneeName, undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { formatRelativeTime, formatWaitTime } from "@deskbell/core/time/format.ts";
import { router } from "expo-router";
import { Pressable, StyleSheet, View } from "react-native";
import { useRow } from "../device/table.ts";
import { useSession } from "../session/provider.tsx";
import { Badge, Text } from "../ui/text.tsx";
import { useColors } from "../ui/theme.ts";

interface Props {
  chat: Conversation;
  now: number;
  /** Another listed chat has the same name. */
  hasNamesake: boolean;
}

export function ChatRow({ chat, now, hasNamesake }: Props) {
  const { account, drafts, queries, inbox } = useSession();
  const { line, raised } = useColors();
  const { id, preview, hit, waiting_since, last_message_at } = chat;
  const isInJobDetails = hit?.id === id;
  const hasDraft = !!useRow(drafts, id);

  const assignee = chat.assignee?.id === account.userId ? "You" : assigneeName(chat);
  const author = preview?.by && `${preview.by === account.name ? "You" : preview.by}: `;
  const undelivered = undeliveredLabel(chat);
  const contact = hasNamesake && chat.name && (chat.phone ?? chat.email);
  const isUnread = chat.last_seq > chat.seen_by_agent && preview?.author === "visitor";

  const open = () => {
    // Lets the chat open without a request.
    queries.setQueryData(inbox.conversationQuery(id).queryKey, (saved) =>
      saved && saved.last_seq > chat.last_seq ? saved : chat,
    );
    router.navigate(hit?.id && !isInJobDetails ? `/chat/${id}?match=${hit.id}` : `/chat/${id}`);
  };

  return (
    <Pressable
      role="button"
      onPress={open}
      style={({ pressed }) => [styles.row, { borderColor: line }, pressed && { backgroundColor: raised }]}
    >
      <View style={styles.line}>
        <Text variant={waiting_since ? "strong" : "body"} numberOfLines={1} style={styles.name}>
          {customerName(chat)}
        </Text>
        <Text variant="small">
          {waiting_since ? formatWaitTime(waiting_since, now) : formatRelativeTime(last_message_at, now)}
        </Text>
      </View>
      <Text variant="small" color={waiting_since ? "ink" : "inkSoft"} numberOfLines={2}>
        {hit ? hit.before + hit.found + hit.after : (author || "") + (preview?.body ?? "")}
      </Text>
      <View style={styles.badges}>
        {hasUrgentBadge(chat) && <Badge tone="error" label="Urgent" />}
        {isUnread && <Badge tone="good" label="Unread" />}
        {!!contact && <Badge label={contact} />}
        {!!undelivered && <Badge tone="error" label={undelivered} />}
        {chat.offer?.to.id === account.userId && <Badge tone="good" label="Offered to you" />}
        {!!waiting_since && !!assignee && <Badge label={assignee} />}
        {hasDraft && <Badge label="Draft" />}
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  row: { gap: 4, paddingHorizontal: 16, paddingVertical: 10, borderBottomWidth: 1 },
  line: { flexDirection: "row", alignItems: "baseline", gap: 8 },
  name: { flex: 1 },
  badges: { flexDirection: "row", flexWrap: "wrap", gap: 6 },
});
