/** Creates a password reset link for a teammate. */

import type { Member } from "@deskbell/core/api/types.ts";
import { useMutation } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { OneTimeLink } from "./one-time-link.tsx";

interface Props {
  member: Member;
  open: boolean;
  onClose: () => void;
}

export function ResetPasswordDialog({ member: { id, name }, open, onClose }: Props) {
  const createLink = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/users/{id}/reset", { params: { path: { id } } })),
  });
  const close = () => {
    onClose();
    createLink.reset();
  };

  return (
    <Dialog
      open={open}
      sticky={createLink.data !== undefined}
      onClose={close}
      title={`Reset password for ${name}`}
    >
      {createLink.data ? (
        <OneTimeLink
          link={createLink.data}
          name={name}
          purpose="can set a new password for this account"
          onDone={close}
        />
      ) : (
        <>
          <Notice kind="warning">
            {name} can't log in again until they use the link. Their password, passkeys, and API tokens stop
            working now, and so do their push notifications and the chat links that were sent to them.
          </Notice>
          <p>The link lets them set a new password, and turns off their two-factor authentication.</p>
          {createLink.error && <Notice kind="bad">{createLink.error.message}</Notice>}
          <DialogActions>
            <Button onClick={close}>Cancel</Button>
            <Button variant="primary" busy={createLink.isPending} onClick={() => createLink.mutate()}>
              Create link
            </Button>
          </DialogActions>
        </>
      )}
    </Dialog>
  );
}
