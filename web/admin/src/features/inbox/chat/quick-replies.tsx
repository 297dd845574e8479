/** Answers that are used again and again: one tap puts one into the field. Administrators edit them. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMe } from "../../../app/session.ts";
import { useShortcuts } from "../../../app/shortcuts.ts";
import { quickRepliesQuery } from "../../../conversations/queries.ts";
import { Icon } from "../../../ui/icon.tsx";
import styles from "./quick-replies.module.css";

export function QuickReplyBar({ onPick }: { onPick: (body: string) => void }) {
  const me = useMe();
  const { data } = useQuery(quickRepliesQuery);
  const withKeys = data?.replies.slice(0, 9) ?? [];
  useShortcuts(Object.fromEntries(withKeys.map(({ body }, place) => [`${place + 1}`, () => onPick(body)])));
  if (!data) return null;
  return (
    <div className={styles.bar}>
      <div
        className={styles.replies}
        role="group"
        aria-label="Quick replies"
        // Not every browser scrolls a row of its own accord to what the keyboard reaches.
        onFocus={({ target }) => target.scrollIntoView({ block: "nearest", inline: "nearest" })}
      >
        {data.replies.map(({ id, title, body }) => (
          <button key={id} type="button" className={styles.reply} title={body} onClick={() => onPick(body)}>
            {title}
          </button>
        ))}
      </div>
      {me.role === "admin" && (
        <Link
          to="/quick-replies"
          className={styles.edit}
          aria-label="Edit quick replies"
          title="Edit quick replies"
        >
          <Icon name="edit" size={18} />
        </Link>
      )}
    </div>
  );
}
