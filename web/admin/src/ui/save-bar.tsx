/** Appears at the bottom of a page with unsaved changes. Use one per page. */
import { type ReactNode, useEffect } from "react";
import { Button } from "./button.tsx";
import styles from "./save-bar.module.css";
import { Unsaved } from "./unsaved.tsx";

interface Props {
  /** Labels of the changed fields. */
  changed: readonly string[];
  fault?: string | undefined;
  saving: boolean;
  onUndo: () => void;
  trouble?: ReactNode;
}

/** Must be the last child of the page's `<form>`, which the Save button submits. */
export function SaveBar({ changed, fault, saving, onUndo, trouble }: Props) {
  const isDirty = changed.length > 0;
  // The bar may appear over the field being edited.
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
