import { flattenPages, getSections } from "@deskbell/core/conversations/filter-and-sort.ts";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { ReactElement } from "react";
import { ActivityIndicator, SectionList, StyleSheet, View } from "react-native";
import { useIsOffline, useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { ErrorNotice } from "../ui/notice.tsx";
import { Text } from "../ui/text.tsx";
import { useNow } from "../ui/use-now.ts";
import { ChatRow } from "./chat-row.tsx";

interface Props {
  view: string;
  search: string;
  header: ReactElement;
}

/** Urgent chats first, then the longest waits, then the rest. */
export function ChatList({ view, search, header }: Props) {
  const { listQuery } = useSession().inbox;
  const isOffline = useIsOffline();
  const now = useNow();

  const definitions = getSections(view, search);
  const options = (index: number) => ({
    ...listQuery(definitions[index]?.filter ?? {}),
    ...(search && { gcTime: 0 }),
    enabled: index < definitions.length,
  });
  const lists = [
    useInfiniteQuery(options(0)),
    useInfiniteQuery(options(1)),
    useInfiniteQuery(options(2)),
  ].slice(0, definitions.length);

  const listed = new Set<string>();
  const sections = lists.map((list, index) => ({
    key: String(index),
    title: definitions[index]?.filter.urgent ? "Urgent" : definitions[index]?.title,
    data: flattenPages(list.data, listed),
    list,
  }));
  const names = sections.flatMap(({ data }) => data.map(({ name }) => name));
  const error = lists.find(({ error }) => error)?.error;

  return (
    <SectionList
      sections={sections.filter(({ data }) => data.length > 0)}
      keyExtractor={({ id }) => id}
      extraData={now}
      stickySectionHeadersEnabled={false}
      keyboardShouldPersistTaps="handled"
      ListHeaderComponent={
        <View style={styles.warnings}>
          {header}
          {!isOffline && <ErrorNotice error={error} />}
        </View>
      }
      ListEmptyComponent={
        <View style={styles.padded}>
          {lists.some(({ isPending }) => isPending) && <ActivityIndicator />}
          {lists.every(({ isSuccess }) => isSuccess) && (
            <Text color="inkSoft">{search ? "No matching chats." : "No chats here."}</Text>
          )}
        </View>
      }
      renderSectionHeader={({ section }) => (
        <Text role="heading" variant="small" style={styles.heading}>
          {section.title}
        </Text>
      )}
      renderItem={({ item }) => (
        <ChatRow
          chat={item}
          now={now}
          hasNamesake={names.indexOf(item.name) !== names.lastIndexOf(item.name)}
        />
      )}
      renderSectionFooter={({ section: { list } }) =>
        list.hasNextPage ? (
          <Button
            variant="quiet"
            label="Show more"
            busy={list.isFetchingNextPage}
            onPress={() => list.fetchNextPage()}
          />
        ) : null
      }
    />
  );
}

const styles = StyleSheet.create({
  warnings: { gap: 8, paddingHorizontal: 12 },
  padded: { alignItems: "center", padding: 32 },
  heading: { paddingHorizontal: 16, paddingTop: 14, paddingBottom: 2, fontWeight: "600" },
});
