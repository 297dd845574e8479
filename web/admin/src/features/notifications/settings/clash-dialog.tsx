/** Asks which version to keep when two people edit the same setting. */
import { Button } from "../../../ui/button.tsx";
import { Dialog, DialogActions } from "../../../ui/dialog.tsx";
import styles from "./clash-dialog.module.css";
import { inWords, nameOf } from "./field-words.ts";
import type { Clash } from "./save.ts";

interface Props {
  clash: Clash | null;
  onTheirs: () => void;
  onMine: () => void;
  onClose: () => void;
}

export function ClashDialog({ clash, onTheirs, onMine, onClose }: Props) {
  return (
    <Dialog
      open={clash !== null}
      onOpenChange={(open) => !open && onClose()}
      title="Conflicting changes"
      description="Someone else changed these settings while you were editing. Choose which version to keep."
    >
      {clash && (
        <dl className={styles.list}>
          {clash.fields.map((field) => (
            <div key={field} className={styles.field}>
              <dt>{nameOf(field)}</dt>
              <dd>
                <small>Theirs</small>
                <bdi>{inWords(field, clash.theirs)}</bdi>
              </dd>
              <dd>
                <small>Yours</small>
                <bdi>{inWords(field, clash.change)}</bdi>
              </dd>
            </div>
          ))}
        </dl>
      )}
      <DialogActions>
        <Button onClick={onTheirs}>Keep theirs</Button>
        <Button look="primary" onClick={onMine}>
          Use mine
        </Button>
      </DialogActions>
    </Dialog>
  );
}
