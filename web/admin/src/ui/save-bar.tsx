/** Stands at the bottom of a page while something on it is not saved. A page has one. */
import { type ReactNode, useEffect } from "react";
import { Button } from "./button.tsx";
import styles from "./save-bar.module.css";
import { Unsaved } from "./unsaved.tsx";

interface Props {
  /** What was changed, by the labels on the page. */
  changed: readonly string[];
  /** Why it cannot be saved as it is. */
  fault?: string | undefined;
  saving: boolean;
  onUndo: () => void;
  /** What went wrong when it was saved. */
  trouble?: ReactNode;
}

/** The last child of the page's `<form>`, whose submit is what saves. */
export function SaveBar({ changed, fault, saving, onUndo, trouble }: Props) {
  const isDirty = changed.length > 0;
  // The bar comes up while somebody types, perhaps over the very field.
  useEffect(() => {
    if (isDirty) document.activeElement?.scrollIntoView({ block: "nearest" });
  }, [isDirty]);
  if (!isDirty) return null;
  return (
    <div className={styles.bar} role="group" aria-label="Unsaved changes" data-save-bar>
      <Unsaved changed={changed} />
      <div className={styles.trouble}>{trouble}</div>
      <p className={styles.words} role="status">
        {fault ? (
          <span className={styles.fault}>{fault}</span>
        ) : (
          <>
            <b>Unsaved changes:</b> {changed.join(", ")}
          </>
        )}
      </p>
      <Button look="quiet" disabled={saving} onClick={onUndo}>
        Discard
      </Button>
      <Button look="primary" type="submit" busy={saving}>
        {saving ? "Saving…" : "Save"}
      </Button>
    </div>
  );
}
