import type { ChatFile } from "@deskbell/core/api/types.ts";
import { fileKindTitle } from "@deskbell/core/conversations/file-strings.ts";
import { FILE_NOUNS } from "@deskbell/core/conversations/strings.ts";
import { isWithinUploadWindow } from "@deskbell/core/live/thread-sync.ts";
import { useState } from "react";
import { Image, Linking, Platform, Pressable } from "react-native";
import { useRow } from "../device/table.ts";
import { useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import { useColors } from "../ui/theme.ts";
import { VoicePlayer } from "./voice-player.tsx";

const PHOTO_SIDE = 220;

/** A message's attachment. Anything but a thumbnail or a playable recording opens in the browser. */
export function MessageFile({ file, sentAt }: { file: ChatFile; sentAt: string }) {
  const { attachments } = useSession();
  const upload = useRow(attachments.table, file.id);
  const { line } = useColors();
  const [brokenUrl, setBrokenUrl] = useState<string>();
  const { kind, url, small_url, width = 1, height = 1 } = file;
  const title = fileKindTitle(kind);

  if (upload?.stage === "failed") {
    return (
      <Notice tone="error" text={`${title} not sent. ${upload.error}`}>
        <Button label="Retry" onPress={() => attachments.advance([file], "failed", "uploading")} />
        <Button label="Remove" onPress={() => attachments.advance([file], "failed", "canceled")} />
      </Notice>
    );
  }
  if (file.state === "removed") {
    return <Notice text={`${title} deleted`} />;
  }
  if (!url) {
    const isComing = upload
      ? upload.stage !== "canceled"
      : !file.refused && isWithinUploadWindow(sentAt, Date.now());
    return <Notice text={isComing ? `Uploading ${FILE_NOUNS[kind]}…` : `${title} wasn't uploaded`} />;
  }

  const open = () => Linking.openURL(url);
  if (small_url && small_url !== brokenUrl) {
    const scale = PHOTO_SIDE / Math.max(width, height);
    const size = { width: Math.max(44, width * scale), height: Math.max(44, height * scale) };
    return (
      <Pressable role="button" aria-label="Open photo" onPress={open}>
        <Image
          source={{ uri: small_url }}
          style={[size, { borderRadius: 16, borderWidth: 1, borderColor: line }]}
          onError={() => setBrokenUrl(small_url)}
        />
      </Pressable>
    );
  }

  const isUnplayable = Platform.OS === "ios" && file.media_type?.includes("webm");
  if (kind === "voice" && !isUnplayable) {
    return <VoicePlayer uri={url} durationMs={file.duration_ms ?? 0} />;
  }
  return <Button icon="file" label={`Open ${file.name ?? FILE_NOUNS[kind]}`} onPress={open} />;
}
