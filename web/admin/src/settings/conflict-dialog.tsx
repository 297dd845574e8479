/** Asks which version to keep when two people edit the same setting. */
import { Button } from "../ui/button.tsx";
import { Dialog, DialogActions } from "../ui/dialog.tsx";
import styles from "./conflict-dialog.module.css";
import type { Side } from "./merge.ts";
import type { ConflictError, SettingsModel } from "./save.ts";

interface Props<Values> {
  model: Pick<SettingsModel<unknown, Values>, "labels" | "format">;
  conflict: ConflictError<Values> | null;
  onResolve: (winner: Side) => void;
  onClose: () => void;
}

export function ConflictDialog<Values>({ model, conflict, onResolve, onClose }: Props<Values>) {
  const format = (field: keyof Values, values: Values) =>
    model.format?.(field, values) ?? formatValue(values[field]);

  return (
    <Dialog
      open={conflict !== null}
      onClose={onClose}
      title="Conflicting changes"
      description="Someone else changed these settings while you were editing. Choose which version to keep. All other changes will be saved."
    >
      {conflict && (
        <dl className={styles.list}>
          {conflict.fields.map((field) => (
            <div key={field} className={styles.field}>
              <dt>{model.labels[field]}</dt>
              <dd>
                <small>Theirs</small>
                <bdi>{format(field, conflict.theirs)}</bdi>
              </dd>
              <dd>
                <small>Yours</small>
                <bdi>{format(field, conflict.mine)}</bdi>
              </dd>
            </div>
          ))}
        </dl>
      )}
      <DialogActions>
        <Button onClick={() => onResolve("theirs")}>Keep theirs</Button>
        <Button variant="primary" onClick={() => onResolve("mine")}>
          Keep mine
        </Button>
      </DialogActions>
    </Dialog>
  );
}

function formatValue(value: unknown): string {
  if (typeof value === "boolean") {
    return value ? "On" : "Off";
  }
  const items = [value ?? []].flat();
  return items.some((item) => typeof item === "object") ? "Changed" : items.join(", ") || "None";
}
