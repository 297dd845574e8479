import { unwrap } from "@deskbell/core/api/client.ts";
import { useQuery } from "@tanstack/react-query";
import { router } from "expo-router";
import { useEffect, useState } from "react";
import { View } from "react-native";
import { setBadge } from "../../device/notifications.ts";
import { ChatList } from "../../inbox/chat-list.tsx";
import { ViewTabs } from "../../inbox/view-tabs.tsx";
import { InboxWarnings } from "../../inbox/warnings.tsx";
import { useSession } from "../../session/provider.tsx";
import { Button } from "../../ui/button.tsx";
import { Input } from "../../ui/field.tsx";
import { Header, Screen } from "../../ui/screen.tsx";

export default function InboxScreen() {
  const [view, setView] = useState("all");
  /** Null while the search box is hidden. */
  const [search, setSearch] = useState<string | null>(null);
  const query = useDebounced(search?.trim() ?? "");
  useAppBadge();

  return (
    <Screen>
      <Header title="Inbox">
        <Button
          iconOnly
          icon={search === null ? "search" : "close"}
          label={search === null ? "Search" : "Close search"}
          onPress={() => setSearch(search === null ? "" : null)}
        />
        <Button iconOnly icon="bell" label="Notifications" onPress={() => router.push("/notifications")} />
      </Header>
      {search !== null && (
        <View style={{ paddingHorizontal: 16, paddingTop: 8 }}>
          <Input
            autoFocus
            aria-label="Search chats"
            placeholder="Name, number, or message"
            enterKeyHint="search"
            maxLength={100}
            onChangeText={setSearch}
          />
        </View>
      )}
      <ViewTabs view={view} onChange={setView} />
      <ChatList key={`${view} ${query}`} view={view} search={query} header={<InboxWarnings />} />
    </Screen>
  );
}

function useDebounced(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), 300);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

/** Shows the number of waiting customers on the app's icon. */
function useAppBadge(): void {
  const { api } = useSession().server;
  const { data } = useQuery({
    queryKey: ["counts"],
    queryFn: () => unwrap(api.GET("/api/v1/conversations/waiting-count")),
  });
  useEffect(() => {
    if (data) {
      setBadge(data.waiting);
    }
  }, [data]);
}
