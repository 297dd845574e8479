/** The two parts of Mobile Notifications. Each has a path, so that unsaved changes are asked about. */
import { Link } from "@tanstack/react-router";
import styles from "./tabs.module.css";

export function Tabs() {
  return (
    <nav className={styles.tabs} aria-label="Page sections">
      <Link to="/notifications" activeOptions={{ exact: true, includeSearch: false }}>
        Texts and settings
      </Link>
      <Link to="/notifications/who-is-told">Routing</Link>
    </nav>
  );
}
