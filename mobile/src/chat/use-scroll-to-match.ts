import { useLocalSearchParams } from "expo-router";
import { type RefObject, useEffect, useEffectEvent, useRef } from "react";
import type { FlatList } from "react-native";

/** Long enough for the list to render the rows that it just scrolled to. */
const RETRY_MS = 100;
const RETRIES_MAX = 30;

interface Options<Row> {
  list: RefObject<FlatList<Row> | null>;
  /** The ID of each row. */
  ids: readonly string[];
  /** False until the messages and notes have loaded. */
  isReady: boolean;
  /** Does nothing if there are no older messages. */
  loadOlder: () => void;
}

/**
 * Scrolls once to the search match that the route names, loading older messages until it appears. Returns the list's
 * `onScrollToIndexFailed`.
 */
export function useScrollToMatch<Row>({ list, ids, isReady, loadOlder }: Options<Row>) {
  const { match } = useLocalSearchParams<{ match?: string }>();
  const shownId = useRef<string>(undefined);
  const retries = useRef(0);
  const scrollTo = (index: number) =>
    list.current?.scrollToIndex({ index, viewPosition: 0.5, animated: false });

  const reveal = useEffectEvent((id: string) => {
    const index = ids.indexOf(id);
    if (index < 0) {
      return loadOlder();
    }
    shownId.current = id;
    retries.current = 0;
    scrollTo(index);
  });
  useEffect(() => {
    if (match && match !== shownId.current && isReady && ids.length > 0) {
      reveal(match);
    }
  }, [match, isReady, ids.length]);

  // The list can only scroll to rows that it has measured, so it gets there in steps.
  return ({ index, averageItemLength }: { index: number; averageItemLength: number }) => {
    list.current?.scrollToOffset({ offset: index * averageItemLength, animated: false });
    retries.current += 1;
    if (retries.current <= RETRIES_MAX) {
      setTimeout(() => scrollTo(index), RETRY_MS);
    }
  };
}
