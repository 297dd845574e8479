import { Text as NativeText, StyleSheet, type TextProps } from "react-native";
import { type Color, TONES, type Tone, useColors } from "./theme.ts";

const variants = StyleSheet.create({
  title: { fontSize: 22, fontWeight: "700" },
  strong: { fontSize: 16, fontWeight: "600" },
  body: { fontSize: 16 },
  small: { fontSize: 14 },
});

interface Props extends TextProps {
  variant?: keyof typeof variants;
  color?: Color;
}

export function Text({
  variant = "body",
  color = variant === "small" ? "inkSoft" : "ink",
  style,
  ...props
}: Props) {
  return <NativeText {...props} style={[variants[variant], { color: useColors()[color] }, style]} />;
}

export function Badge({ label, tone = "plain" }: { label: string; tone?: Tone }) {
  const backgroundColor = useColors()[TONES[tone].background];
  return (
    <Text variant="small" color={TONES[tone].text} style={[styles.badge, { backgroundColor }]}>
      {label}
    </Text>
  );
}

const styles = StyleSheet.create({
  badge: { fontWeight: "600", paddingHorizontal: 8, paddingVertical: 2, borderRadius: 8, overflow: "hidden" },
});
