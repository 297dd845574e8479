/** Command palette results. Cached data appears immediately, and a server search adds older chats. */

import { NO_NETWORK, Problem } from "@deskbell/core/api/problem.ts";
import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { type ConversationPages, flattenPages } from "@deskbell/core/conversations/filter-and-sort.ts";
import { formatRelativeTime, formatWaitTime } from "@deskbell/core/time/format.ts";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import type { NavigateOptions } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { usersQuery } from "../../conversations/queries.ts";
import { matchHash } from "../../features/inbox/match-link.ts";
import type { InboxSearch } from "../../features/inbox/search-params.ts";
import { recipientsQuery } from "../../features/notifications/queries.ts";
import type { IconName } from "../../ui/icon.tsx";
import { getNavGroups, USER_MENU_ITEMS } from "../navigation.ts";
import { useMe } from "../session.ts";
import { matchesQuery } from "./match.ts";
import { SETTINGS } from "./settings-index.ts";

export interface SearchResult {
  key: string;
  group: string;
  icon: IconName;
  label: string;
  hint: string;
  link: NavigateOptions;
}

const MAX_PER_GROUP = 5;
const DEBOUNCE_MS = 200;

export function useSearchResults(
  query: string,
  isOpen: boolean,
): { hits: readonly SearchResult[]; error: string } {
  const queries = useQueryClient();
  const me = useMe();
  const { data: users = [] } = useQuery({ ...usersQuery, enabled: isOpen });
  const { data: recipients = [] } = useQuery({ ...recipientsQuery, enabled: isOpen });
  const { data: found = [], error } = useChatSearch(query);
  if (!isOpen && !query) {
    return { hits: [], error: "" };
  }

  const seen = new Set<string>();
  const lists = queries.getQueriesData<ConversationPages>({ queryKey: ["conversations"], type: "active" });
  const known = [
    ...lists.flatMap(([, list]) => flattenPages(list, seen)),
    ...found.filter(({ id }) => !seen.has(id)),
  ];
  known.sort((item, other) => Number(!item.urgent_since) - Number(!other.urgent_since));
  const matchesName = (chat: Conversation) => matchesQuery(customerName(chat), query);
  const chats = known.filter(matchesName);

  const people = [
    ...users
      .filter(({ id, active }) => active && id !== me.id)
      .map(({ id, name }) => personResult(id, name, "Assigned chats", inboxLink({ view: id }))),
    ...recipients.map(({ id, name }) =>
      personResult(id, name, "Recipient", { to: "/notifications", hash: "people" }),
    ),
  ];

  const hits = [
    ...chats.slice(0, MAX_PER_GROUP).map((chat) => chatResult(chat, "Chats")),
    ...people.filter(({ label }) => query && matchesQuery(label, query)).slice(0, MAX_PER_GROUP),
    ...settingsResults(query, me.role === "admin"),
    ...found
      .filter((chat) => !matchesName(chat))
      .slice(0, MAX_PER_GROUP)
      .map((chat) => chatResult(chat, IN_MESSAGES)),
  ];

  const link = inboxLink({ q: query });
  if (query) {
    hits.push({
      key: "all",
      group: IN_MESSAGES,
      icon: "search",
      label: `All chats with “${query}”`,
      hint: "",
      link,
    });
  }

  if (!error) {
    return { hits, error: "" };
  }
  const advice = Problem.is(error, NO_NETWORK) ? error.message : "Check your connection and try again.";
  return { hits, error: `Couldn't search older chats. ${advice}` };
}

const IN_MESSAGES = "Messages and contact details";

function useChatSearch(query: string) {
  const [q, setDebounced] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(query), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [query]);
  return useQuery({
    queryKey: ["found", query],
    queryFn: async ({ signal }) =>
      (await unwrap(api.GET("/api/v1/conversations", { params: { query: { q: query, limit: 20 } }, signal })))
        .conversations,
    enabled: query.length > 1 && q === query,
    retry: false,
    gcTime: 0,
  });
}

function chatResult(chat: Conversation, group: string): SearchResult {
  const { id, hit, waiting_since, urgent_since, last_message_at } = chat;
  const now = Date.now();
  const snippet = hit && group === IN_MESSAGES ? `: ${hit.before}${hit.found}${hit.after}` : "";
  return {
    key: id,
    group,
    icon: "chat",
    label: customerName(chat) + snippet,
    hint: waiting_since
      ? `${urgent_since ? "Urgent," : "Waiting"} ${formatWaitTime(waiting_since, now)}`
      : formatRelativeTime(last_message_at, now),
    link: { to: "/inbox/$id", params: { id }, ...(snippet && matchHash(chat)) },
  };
}

/** Links to the filtered inbox, keeping the current chat open. */
function inboxLink(search: InboxSearch): NavigateOptions {
  const id = /^\/inbox\/([^/]+)/.exec(location.pathname)?.[1];
  return id ? { to: "/inbox/$id", params: { id }, search } : { to: "/inbox", search };
}

function personResult(key: string, label: string, hint: string, link: NavigateOptions): SearchResult {
  return { key, group: "People", icon: "person", label, hint, link };
}

/** Lists pages, plus their settings if there's a query. Label matches come first: pages, then settings from A to Z. */
function settingsResults(query: string, isAdmin: boolean): readonly SearchResult[] {
  const pages = [...getNavGroups(isAdmin).flatMap((group) => group.items), ...USER_MENU_ITEMS];
  const searched = query ? SETTINGS.filter(({ adminOnly }) => isAdmin || !adminOnly) : [];
  const all = pages.flatMap(({ to: path, label: page, icon }) => [
    { icon, label: page, hint: "", also: "", link: { to: path } },
    ...searched
      .filter(({ to }) => to.startsWith(path))
      .flatMap(({ to, settings }) =>
        settings.map(([hash, label, also]) => ({ icon, label, hint: page, also, link: { to, hash } })),
      ),
  ]);

  const byLabel = all.filter(({ label }) => matchesQuery(label, query));
  if (query) {
    byLabel.sort((a, b) => Number(a.hint !== "") - Number(b.hint !== "") || a.label.localeCompare(b.label));
  }
  const others = all.filter(
    (item) => !byLabel.includes(item) && matchesQuery(`${item.label} ${item.also}`, query),
  );

  return [...byLabel, ...others].map((item) => ({ ...item, key: item.label, group: "Settings" }));
}
