/** The main navigation: a sidebar that collapses to icons on narrow screens and becomes a tab bar on phones. */
import { useQuery } from "@tanstack/react-query";
import { Link, useNavigate } from "@tanstack/react-router";
import { settingsQuery } from "../features/notifications/data.ts";
import { Icon } from "../ui/icon.tsx";
import { openGoTo } from "./go-to/go-to.tsx";
import { groupsFor, type Place } from "./navigation.ts";
import { useMe } from "./session.ts";
import { useGoKeys } from "./shortcuts.ts";
import styles from "./sidebar.module.css";
import { UserMenu } from "./user-menu.tsx";
import { WaitingCount } from "./waiting-count.tsx";

export function Sidebar() {
  const navigate = useNavigate();
  const groups = groupsFor(useMe().role === "admin");
  const places = groups.flatMap((group) => group.places);
  const company = useQuery(settingsQuery).data?.business_name ?? "Deskbell";
  useGoKeys(
    Object.fromEntries(places.flatMap(({ key, to }) => (key ? [[key, () => void navigate({ to })]] : []))),
  );
  return (
    <nav className={styles.nav} aria-label="Main">
      <p className={styles.company}>
        <span className={styles.sign}>
          <Icon name="desk" />
        </span>
        <bdi className={styles.words}>{company}</bdi>
      </p>
      <button
        type="button"
        className={styles.place}
        title="Go to…"
        aria-keyshortcuts="Control+K Meta+K"
        onClick={openGoTo}
      >
        <Icon name="search" />
        <span className={styles.words}>Go to…</span>
        <kbd>{/Mac|iPad/.test(navigator.userAgent) ? "⌘" : "Ctrl"} K</kbd>
      </button>
      {groups.map(({ title, places }) => (
        <div key={title ?? ""} className={styles.group} role="group" aria-label={title}>
          {title && <small aria-hidden="true">{title}</small>}
          {places.map((place) => (
            <PlaceLink key={place.to} place={place} />
          ))}
        </div>
      ))}
      <UserMenu withoutTab={places.filter(({ tab }) => !tab)} />
    </nav>
  );
}

function PlaceLink({ place: { to, label, tab, icon } }: { place: Place }) {
  return (
    <Link
      to={to}
      className={styles.place}
      title={label}
      data-tab={tab ? "" : undefined}
      activeProps={{ "aria-current": "page" }}
    >
      <Icon name={icon} />
      <span className={styles.words}>{label}</span>
      <span className={styles.tab} aria-hidden="true">
        {tab}
      </span>
      {to === "/inbox" && <WaitingCount />}
    </Link>
  );
}
