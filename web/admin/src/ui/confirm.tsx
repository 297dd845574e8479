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
  run: () => Promise<unknown>;
}

export function Confirm({ open, onClose, title, children, action, run }: Props) {
  const doing = useMutation({ mutationFn: run, onSuccess: onClose });
  const close = () => {
    doing.reset();
    onClose();
  };
  return (
    <Dialog open={open} onOpenChange={(next) => !next && close()} title={title}>
      <div>{children}</div>
      {doing.error && <Notice kind="bad">{doing.error.message}</Notice>}
      <DialogActions>
        <Button onClick={close}>Cancel</Button>
        <Button look="danger" busy={doing.isPending} onClick={() => doing.mutate()}>
          {action}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
