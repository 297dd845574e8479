/** The main navigation: a sidebar that collapses to icons on narrow screens and becomes a tab bar on phones. */
import { useQuery } from "@tanstack/react-query";
import { Link, useNavigate } from "@tanstack/react-router";
import { settingsQuery } from "../features/notifications/queries.ts";
import { Icon } from "../ui/icon.tsx";
import { openCommandPalette } from "./command-palette/command-palette.tsx";
import { getNavGroups, type NavItem } from "./navigation.ts";
import { useMe } from "./session.ts";
import { useNavigationShortcuts } from "./shortcuts.ts";
import styles from "./sidebar.module.css";
import { UserMenu } from "./user-menu.tsx";
import { WaitingCount } from "./waiting-count.tsx";

export function Sidebar() {
  const navigate = useNavigate();
  const groups = getNavGroups(useMe().role === "admin");
  const items = groups.flatMap((group) => group.items);
  const businessName = useQuery(settingsQuery).data?.business_name ?? "Deskbell";

  useNavigationShortcuts(
    Object.fromEntries(items.flatMap(({ key, to }) => (key ? [[key, () => void navigate({ to })]] : []))),
  );

  return (
    <nav className={styles.nav} aria-label="Main">
      <p className={styles.company}>
        <span className={styles.logo}>
          <Icon name="logo" />
        </span>
        <bdi className={styles.text}>{businessName}</bdi>
      </p>
      <button
        type="button"
        className={styles.item}
        title="Go to…"
        aria-keyshortcuts="Control+K Meta+K"
        onClick={openCommandPalette}
      >
        <Icon name="search" />
        <span className={styles.text}>Go to…</span>
        <kbd>{/Mac|iPad/.test(navigator.userAgent) ? "⌘" : "Ctrl"} K</kbd>
      </button>
      {groups.map(({ title, items }) => (
        <div key={title ?? ""} className={styles.group} role="group" aria-label={title}>
          {title && <small aria-hidden="true">{title}</small>}
          {items.map((item) => (
            <NavLink key={item.to} item={item} />
          ))}
        </div>
      ))}
      <UserMenu overflowItems={items.filter(({ tab }) => !tab)} />
    </nav>
  );
}

function NavLink({ item: { to, label, tab, icon } }: { item: NavItem }) {
  return (
    <Link
      to={to}
      className={styles.item}
      title={label}
      data-tab={tab ? "" : undefined}
      activeProps={{ "aria-current": "page" }}
    >
      <Icon name={icon} />
      <span className={styles.text}>{label}</span>
      <span className={styles.tab} aria-hidden="true">
        {tab}
      </span>
      {to === "/inbox" && <WaitingCount />}
    </Link>
  );
}
