/** An audit log row, linked to the affected chat or page. */

import { formatTime, formatTimestamp } from "@deskbell/core/time/format.ts";
import { Link } from "@tanstack/react-router";
import { Icon } from "../../ui/icon.tsx";
import { type AuditRow, CATEGORIES } from "./build-rows.ts";
import styles from "./page.module.css";

export function AuditRowItem({ row }: { row: AuditRow }) {
  const { chat, path } = row;
  if (chat) {
    return (
      <Link className={styles.row} to="/inbox/$id" params={{ id: chat }}>
        <RowContent row={row} isLink />
      </Link>
    );
  }
  if (path && path !== "/inbox") {
    return (
      <Link className={styles.row} to={path}>
        <RowContent row={row} isLink />
      </Link>
    );
  }
  return (
    <div className={styles.row}>
      <RowContent row={row} isLink={false} />
    </div>
  );
}

function RowContent({
  row: { at, actor, description, source, category },
  isLink,
}: {
  row: AuditRow;
  isLink: boolean;
}) {
  return (
    <>
      <time dateTime={at} title={formatTimestamp(at)}>
        {formatTime(at)}
      </time>
      <p>
        <bdi className={styles.actor}>{actor}</bdi>{" "}
        {description.map(({ text, isInterpolated }, index) =>
          // biome-ignore lint/suspicious/noArrayIndexKey: sentence parts are never reordered
          isInterpolated ? <bdi key={index}>{text}</bdi> : text,
        )}
      </p>
      <small>{source ?? (category && CATEGORIES[category])}</small>
      {isLink && <Icon name="next" size={16} />}
    </>
  );
}
