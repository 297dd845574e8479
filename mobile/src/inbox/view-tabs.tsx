import { Pressable, ScrollView, StyleSheet } from "react-native";
import { Text } from "../ui/text.tsx";
import { useColors } from "../ui/theme.ts";

const VIEWS = { all: "All", mine: "Mine", nobodys: "Unassigned", closed: "Closed" };

export function ViewTabs({ view, onChange }: { view: string; onChange: (view: string) => void }) {
  const { accentSurface } = useColors();
  return (
    <ScrollView
      horizontal
      role="tablist"
      showsHorizontalScrollIndicator={false}
      style={styles.bar}
      contentContainerStyle={styles.tabs}
    >
      {Object.entries(VIEWS).map(([name, label]) => (
        <Pressable
          key={name}
          role="tab"
          aria-selected={name === view}
          onPress={() => onChange(name)}
          style={[styles.tab, name === view && { backgroundColor: accentSurface }]}
        >
          <Text variant="strong" color={name === view ? "accentInk" : "inkSoft"}>
            {label}
          </Text>
        </Pressable>
      ))}
    </ScrollView>
  );
}

const styles = StyleSheet.create({
  bar: { flexGrow: 0, flexShrink: 0 },
  tabs: { paddingHorizontal: 12, paddingVertical: 6 },
  tab: { justifyContent: "center", minHeight: 44, paddingHorizontal: 14, borderRadius: 12 },
});
