/** Creates a password reset link for a teammate. */
import { useMutation } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import type { Member } from "../../api/types.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { LinkShown } from "./link-shown.tsx";

interface Props {
  member: Member;
  open: boolean;
  onClose: () => void;
}

export function ResetDialog({ member: { id, name }, open, onClose }: Props) {
  const make = useMutation({
    mutationFn: () => the(api.POST("/api/v1/users/{id}/reset", { params: { path: { id } } })),
  });
  const close = () => {
    onClose();
    make.reset();
  };
  return (
    <Dialog
      open={open}
      sticky={make.data !== undefined}
      onOpenChange={(next) => !next && close()}
      title={`Reset password for ${name}`}
    >
      {make.data ? (
        <LinkShown
          link={make.data}
          name={name}
          purpose="can set a new password for this account"
          onDone={close}
        />
      ) : (
        <>
          <p>
            Create a reset link to send to {name}. Using it logs them out everywhere, turns off two-factor
            authentication, and removes their passkeys. Nothing changes until the link is used.
          </p>
          {make.error && <Notice kind="bad">{make.error.message}</Notice>}
          <DialogActions>
            <Button onClick={close}>Cancel</Button>
            <Button look="primary" busy={make.isPending} onClick={() => make.mutate()}>
              Create link
            </Button>
          </DialogActions>
        </>
      )}
    </Dialog>
  );
}
