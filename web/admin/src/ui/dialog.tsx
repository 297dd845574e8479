/** A modal dialog, shown as a bottom sheet on phones. */
import { Dialog as Base } from "@base-ui/react/dialog";
import { type ComponentProps, type ReactNode, use, useEffect, useRef } from "react";
import { Button, IconButton } from "./button.tsx";
import styles from "./dialog.module.css";
import { NestedDialogContext } from "./nested-dialog-context.ts";

interface Props {
  open: boolean;
  onClose: () => void;
  title: string;
  description?: ReactNode;
  /** Ignores outside clicks and Escape, for content that can't be shown again. Any dialog ignores those clicks once edited. */
  sticky?: boolean;
  children: ReactNode;
}

/** Not focused on touch, to avoid opening the keyboard. */
const INITIAL_FOCUS_SELECTOR = "input:not([type=radio], [type=checkbox]), textarea, select";

export function Dialog({ open, onClose, title, description, sticky = false, children }: Props) {
  const popup = useRef<HTMLDivElement>(null);
  const nestedDialog = use(NestedDialogContext);

  const isEdited = useRef(false);
  useEffect(() => {
    if (open) {
      isEdited.current = false;
    }
  }, [open]);

  return (
    <Base.Root
      open={open}
      onOpenChange={(next, { reason }) => {
        const wouldLoseInput = isEdited.current && reason === "outside-press";
        const wouldLoseContent = sticky && reason !== "close-press";
        if (!(next || wouldLoseInput || wouldLoseContent)) {
          onClose();
        }
      }}
    >
      <Base.Portal>
        <Base.Backdrop className={styles.backdrop} />
        <Base.Popup
          ref={popup}
          className={styles.popup}
          onInput={() => {
            isEdited.current = true;
          }}
          initialFocus={(interaction) =>
            interaction === "touch" ||
            (popup.current?.querySelector<HTMLElement>(INITIAL_FOCUS_SELECTOR) ?? true)
          }
        >
          <header className={`${styles.header} flush`}>
            <Base.Title>{title}</Base.Title>
            <Base.Close render={<IconButton icon="close" label="Close" />} />
          </header>
          {description && <Base.Description className={styles.description}>{description}</Base.Description>}
          {children}
          {/* Reset the context, so the nested dialog doesn't render itself recursively. */}
          {nestedDialog && <NestedDialogContext value={null}>{nestedDialog}</NestedDialogContext>}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  );
}

/** The dialog's footer. Put the primary action last. */
export function DialogActions({ children }: { children: ReactNode }) {
  return <footer className={styles.actions}>{children}</footer>;
}

interface FormActionsProps extends Pick<ComponentProps<typeof Button>, "busy" | "disabled" | "icon"> {
  submitLabel: string;
  onCancel: () => void;
}

export function FormActions({ submitLabel, onCancel, ...submit }: FormActionsProps) {
  return (
    <DialogActions>
      <Button onClick={onCancel}>Cancel</Button>
      <Button variant="primary" type="submit" {...submit}>
        {submitLabel}
      </Button>
    </DialogActions>
  );
}
