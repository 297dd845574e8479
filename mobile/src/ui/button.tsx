import { ICON_PATHS, type IconName } from "@deskbell/core/icons.ts";
import type { ReactNode } from "react";
import { ActivityIndicator, Pressable, StyleSheet, View } from "react-native";
import Svg, { Path } from "react-native-svg";
import { Text } from "./text.tsx";
import { useColors } from "./theme.ts";

const VARIANTS = {
  primary: { background: "accent", text: "onAccent" },
  plain: { background: "accentSurface", text: "accentInk" },
  quiet: { background: null, text: "accentInk" },
} as const;

interface Props {
  label: string;
  onPress: () => unknown;
  variant?: keyof typeof VARIANTS;
  icon?: IconName;
  /** Only screen readers get the label. */
  iconOnly?: boolean;
  busy?: boolean;
  disabled?: boolean;
  expanded?: boolean;
}

export function Button({ label, onPress, icon, iconOnly, busy = false, disabled = false, ...props }: Props) {
  const colors = useColors();
  const { background, text } = VARIANTS[props.variant ?? (iconOnly ? "quiet" : "plain")];

  return (
    <Pressable
      role="button"
      aria-label={label}
      aria-busy={busy}
      aria-expanded={props.expanded}
      disabled={disabled || busy}
      onPress={() => void onPress()}
      style={({ pressed }) => [
        styles.button,
        !iconOnly && styles.labeled,
        background && { backgroundColor: colors[background] },
        background === "accentSurface" && {
          borderWidth: StyleSheet.hairlineWidth,
          borderColor: colors.lineStrong,
        },
        (pressed || disabled) && styles.dimmed,
      ]}
    >
      {busy && <ActivityIndicator color={colors[text]} />}
      {icon && !busy && (
        <Svg
          width={24}
          height={24}
          viewBox="0 0 20 20"
          fill="none"
          strokeLinecap="round"
          strokeLinejoin="round"
        >
          <Path d={ICON_PATHS[icon]} stroke={colors[text]} strokeWidth={icon === "more" ? 2.4 : 1.5} />
        </Svg>
      )}
      {!iconOnly && (
        <Text variant="strong" color={text} style={styles.label}>
          {label}
        </Text>
      )}
    </Pressable>
  );
}

export const ButtonRow = ({ children }: { children: ReactNode }) => (
  <View style={styles.row}>{children}</View>
);

const styles = StyleSheet.create({
  button: {
    flexDirection: "row",
    alignItems: "center",
    justifyContent: "center",
    gap: 6,
    minWidth: 44,
    maxWidth: "100%",
    minHeight: 44,
    borderRadius: 12,
  },
  labeled: { paddingHorizontal: 14, paddingVertical: 6 },
  dimmed: { opacity: 0.5 },
  label: { flexShrink: 1, textAlign: "center" },
  row: { flexDirection: "row", flexWrap: "wrap", gap: 8 },
});
