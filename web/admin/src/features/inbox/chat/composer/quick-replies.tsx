/** Quick reply pickers. Tapping a reply or pressing Enter inserts it into the composer. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../../../app/session.ts";
import styles from "./quick-replies.module.css";
import { LIST_ID, type QuickReplies } from "./use-quick-replies.ts";

/** A row of quick reply buttons for phones. */
export function QuickReplyRow({ replies: { all, matches, insert } }: { replies: QuickReplies }) {
  if (all.length === 0 || matches) {
    return null;
  }

  return (
    <div
      className={styles.row}
      role="group"
      aria-label="Quick replies"
      // Some browsers don't scroll the focused button into view.
      onFocus={({ target }) => target.scrollIntoView({ block: "nearest", inline: "nearest" })}
    >
      {all.map(({ id, title, body }) => (
        <button key={id} type="button" onClick={() => insert(body)}>
          {title}
        </button>
      ))}
    </div>
  );
}

export function QuickReplyList({
  replies: { matches, isLoaded, activeIndex, isSearching, insert },
}: {
  replies: QuickReplies;
}) {
  const isAdmin = useMe().role === "admin";
  if (!matches) {
    return null;
  }

  return (
    <div className={styles.list}>
      <p>
        <small role="status">
          {matches.length > 0 ? "Quick replies" : emptyMessage({ isLoaded, isSearching })}
        </small>
        {isAdmin && (
          <Link to="/replies" aria-label="Edit quick replies">
            Edit
          </Link>
        )}
      </p>
      {matches.length > 0 && (
        <div id={LIST_ID} role="listbox" aria-label="Quick replies">
          {matches.map(({ id, body }, index) => (
            <button
              key={id}
              id={`${LIST_ID}-${index}`}
              type="button"
              role="option"
              aria-selected={index === activeIndex}
              tabIndex={-1}
              dir="auto"
              onClick={() => insert(body)}
            >
              {body}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

function emptyMessage({ isLoaded, isSearching }: Pick<QuickReplies, "isLoaded" | "isSearching">): string {
  if (!isLoaded) {
    return "Quick replies haven't loaded yet.";
  }
  return isSearching ? "No matching quick replies." : "No quick replies yet.";
}
