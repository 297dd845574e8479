/** Command palette results. Cached data appears immediately, and a server search adds older chats. */
import { useQuery, useQueryClient } from "@tanstack/react-query";
import type { NavigateOptions } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { api, the } from "../../api/client.ts";
import { NO_NETWORK, Problem } from "../../api/problem.ts";
import type { Conversation } from "../../api/types.ts";
import { flat, type Pages } from "../../conversations/lists.ts";
import { nameOf } from "../../conversations/name.ts";
import { usersQuery } from "../../conversations/queries.ts";
import type { InboxSearch } from "../../features/inbox/search.ts";
import { waited, when } from "../../features/inbox/time.ts";
import { recipientsQuery } from "../../features/notifications/data.ts";
import type { IconName } from "../../ui/icon.tsx";
import { groupsFor, PERSONAL } from "../navigation.ts";
import { useMe } from "../session.ts";
import { matches } from "./match.ts";
import { SETTINGS } from "./settings.ts";

export interface Hit {
  key: string;
  group: string;
  icon: IconName;
  label: string;
  hint: string;
  link: NavigateOptions;
}

const GROUP_MAX = 5;
const ASK_AFTER_MS = 200;

export function useHits(typed: string, isOpen: boolean): { hits: readonly Hit[]; trouble: string } {
  const queries = useQueryClient();
  const me = useMe();
  const { data: users = [] } = useQuery({ ...usersQuery, enabled: isOpen });
  const { data: recipients = [] } = useQuery({ ...recipientsQuery, enabled: isOpen });
  const { data: found = [], error } = useFound(typed);
  if (!isOpen && !typed) return { hits: [], trouble: "" };

  const seen = new Set<string>();
  const lists = queries.getQueriesData<Pages>({ queryKey: ["conversations"], type: "active" });
  const known = [
    ...lists.flatMap(([, list]) => flat(list, seen)),
    ...found.filter(({ id }) => !seen.has(id)),
  ];
  known.sort((one, other) => Number(!one.urgent_since) - Number(!other.urgent_since));
  const isNamed = (chat: Conversation) => matches(nameOf(chat), typed);
  const chats = known.filter(isNamed);
  const people = [
    ...users
      .filter(({ id, active }) => active && id !== me.id)
      .map(({ id, name }) => person(id, name, "Assigned chats", inList({ view: id }))),
    ...recipients.map(({ id, name }) =>
      person(id, name, "Recipient", { to: "/notifications", hash: "people" }),
    ),
  ];
  const hits = [
    ...chats.slice(0, GROUP_MAX).map((chat) => ofChat(chat, "Chats")),
    ...people.filter(({ label }) => typed && matches(label, typed)).slice(0, GROUP_MAX),
    ...settings(typed, me.role === "admin"),
    ...found
      .filter((chat) => !isNamed(chat))
      .slice(0, GROUP_MAX)
      .map((chat) => ofChat(chat, IN_MESSAGES)),
  ];
  const link = inList({ q: typed });
  if (typed)
    hits.push({
      key: "all",
      group: IN_MESSAGES,
      icon: "search",
      label: `All chats with “${typed}”`,
      hint: "",
      link,
    });
  return {
    hits,
    trouble: error
      ? `Couldn't search older chats. ${Problem.is(error, NO_NETWORK) ? error.message : "Check your connection and try again."}`
      : "",
  };
}

const IN_MESSAGES = "Messages and contact details";

function useFound(typed: string) {
  const [q, ask] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => ask(typed), ASK_AFTER_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return useQuery({
    queryKey: ["found", typed],
    queryFn: async ({ signal }) =>
      (await the(api.GET("/api/v1/conversations", { params: { query: { q: typed, limit: 20 } }, signal })))
        .conversations,
    enabled: typed.length > 1 && q === typed,
    retry: false,
    gcTime: 0,
  });
}

function ofChat(chat: Conversation, group: string): Hit {
  const { id, hit, waiting_since, urgent_since, last_message_at } = chat;
  const now = Date.now();
  const words = hit && group === IN_MESSAGES ? `: ${hit.before}${hit.found}${hit.after}` : "";
  return {
    key: id,
    group,
    icon: "chat",
    label: nameOf(chat) + words,
    hint: waiting_since
      ? `${urgent_since ? "Urgent," : "Waiting"} ${waited(waiting_since, now)}`
      : when(last_message_at, now),
    link: { to: "/inbox/$id", params: { id } },
  };
}

/** Links to the filtered inbox, keeping the current chat open. */
function inList(search: InboxSearch): NavigateOptions {
  const id = /^\/inbox\/([^/]+)/.exec(location.pathname)?.[1];
  return id ? { to: "/inbox/$id", params: { id }, search } : { to: "/inbox", search };
}

function person(key: string, label: string, hint: string, link: NavigateOptions): Hit {
  return { key, group: "People", icon: "person", label, hint, link };
}

/** Lists pages, plus their settings if there's a query. Label matches come first: pages, then settings from A to Z. */
function settings(typed: string, isAdmin: boolean): readonly Hit[] {
  const pages = [...groupsFor(isAdmin).flatMap((group) => group.places), ...PERSONAL];
  const searched = typed ? SETTINGS.filter(({ adminOnly }) => isAdmin || !adminOnly) : [];
  const all = pages.flatMap(({ to: path, label: page, icon }) => [
    { icon, label: page, hint: "", also: "", link: { to: path } },
    ...searched
      .filter(({ to }) => to.startsWith(path))
      .flatMap(({ to, settings }) =>
        settings.map(([hash, label, also]) => ({ icon, label, hint: page, also, link: { to, hash } })),
      ),
  ]);
  const byLabel = all.filter(({ label }) => matches(label, typed));
  if (typed)
    byLabel.sort((a, b) => Number(a.hint !== "") - Number(b.hint !== "") || a.label.localeCompare(b.label));
  const others = all.filter((one) => !byLabel.includes(one) && matches(`${one.label} ${one.also}`, typed));
  return [...byLabel, ...others].map((one) => ({ ...one, key: one.label, group: "Settings" }));
}
