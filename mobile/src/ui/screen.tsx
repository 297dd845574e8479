import { router } from "expo-router";
import type { ReactNode } from "react";
import { KeyboardAvoidingView, ScrollView, StyleSheet, View } from "react-native";
import { SafeAreaView } from "react-native-safe-area-context";
import { Button } from "./button.tsx";
import { Text } from "./text.tsx";
import { useColors } from "./theme.ts";

export function Screen({ children }: { children: ReactNode }) {
  return (
    <SafeAreaView style={[styles.fill, { backgroundColor: useColors().surface }]}>
      <KeyboardAvoidingView behavior="padding" style={styles.fill}>
        {children}
      </KeyboardAvoidingView>
    </SafeAreaView>
  );
}

interface HeaderProps {
  title: string;
  subtitle?: string;
  hasBack?: boolean;
  /** Buttons. */
  children?: ReactNode;
}

export function Header({ title, subtitle, hasBack, children }: HeaderProps) {
  return (
    <View style={[styles.header, { borderColor: useColors().line }]}>
      {hasBack && <Button iconOnly icon="back" label="Back to inbox" onPress={() => router.dismissTo("/")} />}
      <View style={[styles.fill, !hasBack && styles.indented]}>
        <Text role="heading" variant={subtitle ? "strong" : "title"} numberOfLines={1}>
          {title}
        </Text>
        {!!subtitle && (
          <Text variant="small" numberOfLines={2}>
            {subtitle}
          </Text>
        )}
      </View>
      {children}
    </View>
  );
}

/** A scrolling page of sections. */
export const Page = ({ children }: { children: ReactNode }) => (
  <ScrollView contentContainerStyle={styles.page} keyboardShouldPersistTaps="handled">
    {children}
  </ScrollView>
);

export function Section({ title, text, children }: { title: string; text: string; children?: ReactNode }) {
  return (
    <View style={styles.section}>
      <Text role="heading" variant="strong">
        {title}
      </Text>
      <Text variant="small">{text}</Text>
      {children}
    </View>
  );
}

const styles = StyleSheet.create({
  fill: { flex: 1 },
  header: {
    flexDirection: "row",
    alignItems: "center",
    gap: 4,
    minHeight: 56,
    padding: 4,
    borderBottomWidth: 1,
  },
  indented: { paddingLeft: 12 },
  page: { gap: 20, padding: 16 },
  section: { gap: 8 },
});
