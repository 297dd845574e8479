/** An audit log row, linked to the affected chat or page. */
import { Link } from "@tanstack/react-router";
import { Icon } from "../../ui/icon.tsx";
import { locale } from "../../ui/locale.ts";
import { exactly } from "../../ui/when.ts";
import styles from "./page.module.css";
import { PLACES, type Row } from "./rows.ts";

export function Entry({ row }: { row: Row }) {
  const { chat, path } = row;
  if (chat)
    return (
      <Link className={styles.row} to="/inbox/$id" params={{ id: chat }}>
        <Words row={row} leads />
      </Link>
    );
  if (path && path !== "/inbox")
    return (
      <Link className={styles.row} to={path}>
        <Words row={row} leads />
      </Link>
    );
  return (
    <div className={styles.row}>
      <Words row={row} leads={false} />
    </div>
  );
}

function Words({ row: { at, who, did, how, place }, leads }: { row: Row; leads: boolean }) {
  return (
    <>
      <time dateTime={at} title={exactly(at)}>
        {new Date(at).toLocaleTimeString(locale(), { timeStyle: "short" })}
      </time>
      <p>
        <bdi className={styles.who}>{who}</bdi>{" "}
        {/* biome-ignore lint/suspicious/noArrayIndexKey: the words of a sentence never move */}
        {did.map(({ words, isFilledIn }, index) => (isFilledIn ? <bdi key={index}>{words}</bdi> : words))}
      </p>
      <small>{how ?? (place && PLACES[place])}</small>
      {leads && <Icon name="next" size={16} />}
    </>
  );
}
