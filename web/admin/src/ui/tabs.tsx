/** The tabs of a page. Each is a route, so it can be linked to and warns about unsaved changes. */
import { Link, type LinkProps } from "@tanstack/react-router";
import styles from "./tabs.module.css";

export type Tab = readonly [to: NonNullable<LinkProps["to"]>, label: string];

export function Tabs({ tabs }: { tabs: readonly Tab[] }) {
  return (
    <nav className={styles.tabs} aria-label="Sections">
      {tabs.map(([to, label]) => (
        <Link key={to} to={to} activeOptions={{ exact: true, includeSearch: false }}>
          {label}
        </Link>
      ))}
    </nav>
  );
}
