/** The buttons under a connected account. */
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";

interface Props {
  name: string;
  /** What stops working without the account. */
  consequence: string;
  onChange: () => void;
  onDisconnect: () => Promise<unknown>;
}

export function AccountActions({ name, consequence, onChange, onDisconnect }: Props) {
  const [isConfirming, setConfirming] = useState(false);
  return (
    <div className="buttons">
      <Button onClick={onChange}>
        Change<span className="unseen"> {name}</span>
      </Button>
      <Button variant="quiet" onClick={() => setConfirming(true)}>
        Disconnect<span className="unseen"> {name}</span>
      </Button>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title={`Disconnect ${name}?`}
        action="Disconnect"
        onConfirm={onDisconnect}
      >
        <p>{consequence}</p>
      </ConfirmDialog>
    </div>
  );
}
