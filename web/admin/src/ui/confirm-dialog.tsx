/** Confirms a destructive action. Errors appear in the dialog. */
import { useMutation } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Button } from "./button.tsx";
import { Dialog, DialogActions } from "./dialog.tsx";
import { Notice } from "./notice.tsx";

interface Props {
  open: boolean;
  onClose: () => void;
  title: string;
  /** Explains the consequences. */
  children: ReactNode;
  /** The confirm button's label. */
  action: string;
  variant?: "danger" | "primary";
  onConfirm: () => Promise<unknown>;
}

export function ConfirmDialog({
  open,
  onClose,
  title,
  children,
  action,
  variant = "danger",
  onConfirm,
}: Props) {
  const mutation = useMutation({ mutationFn: onConfirm, onSuccess: onClose });
  const close = () => {
    mutation.reset();
    onClose();
  };

  return (
    <Dialog open={open} onClose={close} title={title}>
      <div>{children}</div>
      {mutation.error && <Notice kind="bad">{mutation.error.message}</Notice>}
      <DialogActions>
        <Button onClick={close}>Cancel</Button>
        <Button variant={variant} busy={mutation.isPending} onClick={() => mutation.mutate()}>
          {action}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
