import { Children, type ReactNode, useEffect } from "react";
import { AccessibilityInfo, Linking, Platform, StyleSheet, View } from "react-native";
import { errorText, PermissionDenied } from "../device/errors.ts";
import { Button, ButtonRow } from "./button.tsx";
import { Text } from "./text.tsx";
import { TONES, type Tone, useColors } from "./theme.ts";

interface Props {
  text: string;
  tone?: Tone;
  /** Buttons. */
  children?: ReactNode;
}

export function Notice({ text, tone = "plain", children }: Props) {
  useEffect(() => {
    // iOS has no live regions.
    if (tone === "error" && Platform.OS === "ios") {
      AccessibilityInfo.announceForAccessibility(text);
    }
  }, [text, tone]);

  return (
    <View
      aria-live="polite"
      style={[styles.notice, { backgroundColor: useColors()[TONES[tone].background] }]}
    >
      <Text variant="small" color={TONES[tone].text} style={styles.text}>
        {text}
      </Text>
      {Children.toArray(children).length > 0 && (
        <View style={styles.buttons}>
          <ButtonRow>{children}</ButtonRow>
        </View>
      )}
    </View>
  );
}

/** Renders nothing without an error. */
export function ErrorNotice({ error, children }: { error: unknown; children?: ReactNode }) {
  if (!error) {
    return null;
  }
  return (
    <Notice tone="error" text={errorText(error)}>
      {error instanceof PermissionDenied && (
        <Button label="Open settings" onPress={() => Linking.openSettings()} />
      )}
      {children}
    </Notice>
  );
}

const styles = StyleSheet.create({
  notice: {
    flexDirection: "row",
    flexWrap: "wrap",
    alignItems: "center",
    gap: 8,
    paddingHorizontal: 12,
    paddingVertical: 8,
    borderRadius: 12,
  },
  text: { flexGrow: 1, flexShrink: 1, maxWidth: "100%" },
  buttons: { maxWidth: "100%" },
});
