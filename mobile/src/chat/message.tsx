import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import { linkify } from "@deskbell/core/conversations/linkify.ts";
import { replyAuthor, replyStatusLabel, wasTexted } from "@deskbell/core/conversations/strings.ts";
import type { Thread } from "@deskbell/core/live/thread.ts";
import { formatLogTime } from "@deskbell/core/time/format.ts";
import { type ReactNode, useMemo } from "react";
import { Linking, StyleSheet, View } from "react-native";
import { useSession } from "../session/provider.tsx";
import { Text } from "../ui/text.tsx";
import { useColors } from "../ui/theme.ts";
import { MessageFile } from "./message-file.tsx";

interface Props {
  message: Message;
  chat: Conversation;
  thread: Thread;
  onCall: (phoneUri: string) => void;
}

export function MessageRow({ message, chat, thread, onCall }: Props) {
  const { userId } = useSession().account;
  const { body, files = [], seq, created_at } = message;
  const segments = useMemo(() => linkify(body), [body]);

  if (message.automatic) {
    return (
      <Text variant="small" style={styles.automatic}>
        Auto-reply: {body}
      </Text>
    );
  }

  const isReply = message.author === "agent";
  const hasStatus = isReply && seq === thread.lastSeq && !files.some(({ state }) => state === "coming");
  // A new reply arrives before the chat updates, so the chat's status may still describe the previous reply.
  const status = chat.last_seq >= seq ? replyStatusLabel(chat) : "Sent";
  const details = [
    isReply && replyAuthor(message, userId),
    formatLogTime(created_at, Date.now()),
    wasTexted(message) && "by text",
    hasStatus && (thread.seenByVisitor >= seq ? "Seen" : status),
  ];

  const open = (href: string) =>
    href.startsWith("tel:") ? onCall(href) : Linking.openURL(href).catch(() => undefined);

  return (
    <View style={isReply ? styles.reply : styles.incoming}>
      {!!body && (
        <Bubble isReply={isReply}>
          {segments.map(({ text, href }, index) =>
            href ? (
              <Text key={index} role="link" color="accentInk" style={styles.link} onPress={() => open(href)}>
                {text}
              </Text>
            ) : (
              text
            ),
          )}
        </Bubble>
      )}
      {files.map((file) => (
        <MessageFile key={file.id} file={file} sentAt={created_at} />
      ))}
      <Text variant="small" style={isReply && styles.right}>
        {details.filter(Boolean).join(" · ")}
      </Text>
    </View>
  );
}

export function Bubble({ isReply, children }: { isReply: boolean; children: ReactNode }) {
  const { accentSurface, raised } = useColors();
  return (
    <View style={[styles.bubble, { backgroundColor: isReply ? accentSurface : raised }]}>
      <Text selectable>{children}</Text>
    </View>
  );
}

const styles = StyleSheet.create({
  incoming: { alignItems: "flex-start", gap: 3 },
  reply: { alignItems: "flex-end", gap: 3 },
  bubble: { maxWidth: "88%", paddingHorizontal: 12, paddingVertical: 8, borderRadius: 16 },
  right: { textAlign: "right" },
  link: { textDecorationLine: "underline" },
  automatic: { textAlign: "center" },
});
