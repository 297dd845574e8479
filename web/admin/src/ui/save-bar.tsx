/** Appears at the bottom of a page with unsaved changes. Use one per page. */
import { type ReactNode, useEffect } from "react";
import { Button } from "./button.tsx";
import styles from "./save-bar.module.css";
import { UnsavedChangesGuard } from "./unsaved-changes-guard.tsx";

interface Props {
  /** Labels of the changed fields. */
  changed: readonly string[];
  validationError?: string | undefined;
  saving: boolean;
  onDiscard: () => void;
  saveError?: ReactNode;
}

/** Must be the last child of the page's `<form>`, which the Save button submits. */
export function SaveBar({ changed, validationError, saving, onDiscard, saveError }: Props) {
  const isDirty = changed.length > 0;
  // The bar may appear over the field being edited.
  useEffect(() => {
    if (isDirty) {
      document.activeElement?.scrollIntoView({ block: "nearest" });
    }
  }, [isDirty]);

  if (!isDirty) {
    return null;
  }
  return (
    <div className={styles.bar} role="group" aria-label="Unsaved changes" data-save-bar>
      <UnsavedChangesGuard changed={changed} />
      <div className={styles.error}>{saveError}</div>
      <p className={styles.text} role="status">
        {validationError ? (
          <span className={styles.validationError}>{validationError}</span>
        ) : (
          <>
            <b>Unsaved changes:</b> {changed.join(", ")}
          </>
        )}
      </p>
      <Button variant="quiet" disabled={saving} onClick={onDiscard}>
        Discard
      </Button>
      <Button variant="primary" type="submit" busy={saving}>
        {saving ? "Saving…" : "Save"}
      </Button>
    </div>
  );
}
