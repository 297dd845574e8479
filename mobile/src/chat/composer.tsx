import type { Conversation } from "@deskbell/core/api/types.ts";
import { interpolateName } from "@deskbell/core/conversations/customer-name.ts";
import { TOO_MANY_FILES } from "@deskbell/core/conversations/file-strings.ts";
import { replyPlaceholder } from "@deskbell/core/conversations/strings.ts";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Image, ScrollView, StyleSheet, View } from "react-native";
import { UserError } from "../device/errors.ts";
import { fileUri } from "../device/files.ts";
import { pickPhotos } from "../device/photos.ts";
import { useRow, useRows } from "../device/table.ts";
import { type DraftFile, FILES_MAX } from "../session/attachments.ts";
import { useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Input } from "../ui/field.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { useColors } from "../ui/theme.ts";
import { VoicePlayer } from "./voice-player.tsx";
import { VoiceRecorder } from "./voice-recorder.tsx";

const LENGTH_MAX = 4_000;

export type ComposerMode = "typing" | "quickReplies" | "picking" | "recording";

interface Props {
  chat: Conversation;
  mode: ComposerMode;
  setMode: (mode: ComposerMode) => void;
}

export function Composer({ chat, mode, setMode }: Props) {
  const session = useSession();
  const { drafts, attachments, engine, inbox } = session;
  const { id } = chat;
  const text = useRow(drafts, id) ?? "";
  useRows(attachments.table);
  const files = attachments.inDraft(id);
  const quickReplies = useQuery(inbox.quickRepliesQuery).data?.replies ?? [];
  const [error, setError] = useState<unknown>();

  const excess = [...text.trim()].length - LENGTH_MAX;
  const isEmpty = !text.trim() && files.length === 0;
  const isPicking = mode === "picking";

  const write = (next: string) => {
    if (!next) {
      return drafts.remove(id);
    }
    drafts.set(id, next);
    engine.dispatch({ type: "typed", conversationId: id });
  };

  const finish = (error?: unknown) => {
    setMode("typing");
    setError(error);
  };

  const attach = (source: "camera" | "library" | "microphone") => {
    if (files.length >= FILES_MAX) {
      return finish(new UserError(TOO_MANY_FILES));
    }

    setError(undefined);
    setMode(source === "microphone" ? "recording" : "picking");
    if (source !== "microphone") {
      addPhotos(source).then(finish, finish);
    }
  };

  const addPhotos = async (source: "camera" | "library") => {
    for (const uri of await pickPhotos(source, FILES_MAX - files.length)) {
      await attachments.add(id, uri, { kind: "photo" });
    }
  };

  const insert = (body: string) => {
    write([text.trimEnd(), interpolateName(body, chat.name)].filter(Boolean).join(" "));
    finish();
  };

  const send = () => {
    session.sendDraft(chat);
    finish();
  };

  return (
    <View style={styles.composer}>
      <ErrorNotice error={error} />
      {excess > 0 && (
        <Notice
          tone="error"
          text={`Your reply is too long. Shorten it by ${excess} ${excess === 1 ? "character" : "characters"}.`}
        />
      )}
      {drafts.isUnsaved && (
        <Notice tone="error" text="Your phone is out of space. Keep the app open until you've sent this." />
      )}
      {mode === "quickReplies" && (
        <Tray>
          {quickReplies.map(({ id, title, body }) => (
            <Button key={id} label={title} onPress={() => insert(body)} />
          ))}
        </Tray>
      )}
      {files.length > 0 && (
        <Tray>
          {files.map((file) => (
            <DraftAttachment key={file.id} file={file} onRemove={() => attachments.remove(file.id)} />
          ))}
        </Tray>
      )}
      <Input
        multiline
        aria-label="Reply"
        placeholder={files.length > 0 ? "Add a message (optional)" : replyPlaceholder(chat)}
        value={text}
        onChangeText={write}
        style={styles.input}
      />
      {mode === "recording" ? (
        <VoiceRecorder chat={id} onEnd={finish} />
      ) : (
        <View style={styles.tools}>
          {quickReplies.length > 0 && (
            <Button
              iconOnly
              icon="bolt"
              label="Quick replies"
              disabled={isPicking}
              expanded={mode === "quickReplies"}
              onPress={() => setMode(mode === "quickReplies" ? "typing" : "quickReplies")}
            />
          )}
          <Button
            iconOnly
            icon="camera"
            label="Take a photo"
            disabled={isPicking}
            onPress={() => attach("camera")}
          />
          <Button
            iconOnly
            icon="photo"
            label="Choose photos"
            disabled={isPicking}
            onPress={() => attach("library")}
          />
          <Button
            iconOnly
            icon="mic"
            label="Record a voice message"
            disabled={isPicking}
            onPress={() => attach("microphone")}
          />
          <View style={styles.spacer} />
          <Button
            variant="primary"
            label="Send"
            busy={isPicking}
            disabled={excess > 0 || isEmpty}
            onPress={send}
          />
        </View>
      )}
    </View>
  );
}

const Tray = ({ children }: { children: ReactNode }) => (
  <ScrollView horizontal keyboardShouldPersistTaps="handled" contentContainerStyle={styles.tray}>
    {children}
  </ScrollView>
);

function DraftAttachment({ file, onRemove }: { file: DraftFile; onRemove: () => void }) {
  const { lineStrong } = useColors();
  const isPhoto = file.kind === "photo";
  return (
    <View style={styles.tools}>
      {isPhoto ? (
        <Image source={{ uri: fileUri(file) }} style={[styles.thumbnail, { borderColor: lineStrong }]} />
      ) : (
        <VoicePlayer uri={fileUri(file)} durationMs={file.duration_ms ?? 0} />
      )}
      <Button
        iconOnly
        icon="close"
        label={isPhoto ? "Remove photo" : "Remove voice message"}
        onPress={onRemove}
      />
    </View>
  );
}

const styles = StyleSheet.create({
  composer: { gap: 6, paddingHorizontal: 12, paddingVertical: 6 },
  input: { maxHeight: 140 },
  tools: { flexDirection: "row", alignItems: "center" },
  spacer: { flex: 1 },
  tray: { alignItems: "center", gap: 8 },
  thumbnail: { width: 56, height: 56, borderRadius: 8, borderWidth: 1 },
});
