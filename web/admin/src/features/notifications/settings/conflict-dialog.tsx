/** Asks which version to keep when two people edit the same setting. */
import { Button } from "../../../ui/button.tsx";
import { Dialog, DialogActions } from "../../../ui/dialog.tsx";
import styles from "./conflict-dialog.module.css";
import { fieldLabel, formatFieldValue } from "./field-labels.ts";
import type { ConflictError } from "./save.ts";

interface Props {
  conflict: ConflictError | null;
  onTheirs: () => void;
  onMine: () => void;
  onClose: () => void;
}

export function ConflictDialog({ conflict, onTheirs, onMine, onClose }: Props) {
  return (
    <Dialog
      open={conflict !== null}
      onOpenChange={(open) => !open && onClose()}
      title="Conflicting changes"
      description="Someone else changed these settings while you were editing. Choose which version to keep."
    >
      {conflict && (
        <dl className={styles.list}>
          {conflict.fields.map((field) => (
            <div key={field} className={styles.field}>
              <dt>{fieldLabel(field)}</dt>
              <dd>
                <small>Theirs</small>
                <bdi>{formatFieldValue(field, conflict.theirs)}</bdi>
              </dd>
              <dd>
                <small>Yours</small>
                <bdi>{formatFieldValue(field, conflict.change)}</bdi>
              </dd>
            </div>
          ))}
        </dl>
      )}
      <DialogActions>
        <Button onClick={onTheirs}>Keep theirs</Button>
        <Button variant="primary" onClick={onMine}>
          Use mine
        </Button>
      </DialogActions>
    </Dialog>
  );
}
