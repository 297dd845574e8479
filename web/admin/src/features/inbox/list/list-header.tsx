/** Search, filters, and view tabs above the chat list. */

import type { View } from "@deskbell/core/conversations/filter-and-sort.ts";
import { useQuery } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { openCommandPalette } from "../../../app/command-palette/command-palette.tsx";
import { useMe } from "../../../app/session.ts";
import { usersQuery } from "../../../conversations/queries.ts";
import { buttonClass, IconButton } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton } from "../../../ui/menu-button.tsx";
import { recipientsQuery } from "../../notifications/queries.ts";
import { NewTextButton } from "../new-text/button.tsx";
import styles from "./list-header.module.css";
import type { Inbox } from "./use-inbox.ts";

const TABS: Readonly<Record<View, string>> = {
  all: "All",
  mine: "Mine",
  nobodys: "Unassigned",
  closed: "Closed",
};

const FILTERS: Readonly<Record<View, string>> = { urgent: "Urgent only", quiet: "Gone quiet" };

export function ListHeader({ inbox: { view, q } }: { inbox: Inbox }) {
  const navigate = useNavigate();
  const me = useMe();
  const { data: users = [] } = useQuery(usersQuery);
  const { data: recipients = [] } = useQuery(recipientsQuery);
  const withoutLogin = recipients.filter(({ user_id }) => !user_id);
  const teammates = [...users.filter(({ id, active }) => active && id !== me.id), ...withoutLogin];

  const show = (next: View) => void navigate({ to: ".", search: { view: next, ...(q && { q }) } });
  const viewOption = (target: View) => ({
    checked: view === target,
    run: () => show(view === target ? "all" : target),
  });

  const assigneeLabel = `Assigned to ${[...users, ...withoutLogin].find(({ id }) => id === view)?.name ?? "a teammate"}`;
  const viewLabel = FILTERS[view] ?? assigneeLabel;
  const activeFilters = [TABS[view] ? "" : viewLabel, q && `“${q}”`].filter(Boolean);

  return (
    <header className={styles.header}>
      <div className={styles.top}>
        <h1>Live Chat</h1>
        <NewTextButton />
        <IconButton icon="search" label="Search chats" onClick={openCommandPalette} />
        <MenuButton
          label="Filter"
          className={buttonClass("icon")}
          align="end"
          entries={[
            [
              { icon: "alert", label: "Urgent only", ...viewOption("urgent") },
              { icon: "clock", label: "Gone quiet", ...viewOption("quiet") },
            ],
            teammates.map(({ id, name }) => ({
              avatarName: name,
              label: `Assigned to ${name}`,
              ...viewOption(id),
            })),
          ]}
        >
          <Icon name="filter" />
        </MenuButton>
      </div>
      <div className={styles.views} role="group" aria-label="Chat views">
        {Object.entries(TABS).map(([tab, label]) => (
          <button key={tab} type="button" aria-pressed={tab === view} onClick={() => show(tab)}>
            {label}
          </button>
        ))}
      </div>
      {activeFilters.length > 0 && (
        <p className={styles.activeFilters}>
          <bdi>{activeFilters.join(" · ")}</bdi>
          <IconButton
            icon="close"
            label="Show all chats"
            onClick={() => void navigate({ to: ".", search: {} })}
          />
        </p>
      )}
    </header>
  );
}
