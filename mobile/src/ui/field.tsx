import { StyleSheet, TextInput, type TextInputProps, View } from "react-native";
import { Text } from "./text.tsx";
import { useColors } from "./theme.ts";

export function Input({ style, ...props }: TextInputProps) {
  const { ink, inkSoft, lineStrong } = useColors();
  return (
    <TextInput
      {...props}
      placeholderTextColor={inkSoft}
      style={[styles.input, { color: ink, borderColor: lineStrong }, style]}
    />
  );
}

/** A labeled input for exact text, such as an address or password. */
export function Field({ label, ...props }: TextInputProps & { label: string }) {
  return (
    <View style={styles.field}>
      <Text variant="strong" aria-hidden>
        {label}
      </Text>
      <Input aria-label={label} autoCapitalize="none" autoCorrect={false} {...props} />
    </View>
  );
}

const styles = StyleSheet.create({
  field: { gap: 6 },
  input: {
    minHeight: 44,
    paddingHorizontal: 12,
    paddingVertical: 10,
    borderWidth: 1,
    borderRadius: 12,
    fontSize: 16,
  },
});
