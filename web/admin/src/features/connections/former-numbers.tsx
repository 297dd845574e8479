/** The earlier Twilio numbers that still receive texts and calls. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";

interface Props {
  numbers: readonly string[];
  onRelease: (number: string) => Promise<unknown>;
}

export function FormerNumbers({ numbers, onRelease }: Props) {
  if (numbers.length === 0) {
    return null;
  }
  return (
    <ul className="lines" aria-label="Former numbers">
      {numbers.map((number) => (
        <FormerNumber key={number} phone={formatPhone(number)} onRelease={() => onRelease(number)} />
      ))}
    </ul>
  );
}

function FormerNumber({ phone, onRelease }: { phone: string; onRelease: () => Promise<unknown> }) {
  const [isConfirming, setConfirming] = useState(false);
  return (
    <li className="flush">
      <span className="row-text">
        <bdi>{phone}</bdi>
        <small>Former number. Its texts and calls still reach Deskbell.</small>
      </span>
      <Button variant="quiet" onClick={() => setConfirming(true)}>
        Release<span className="unseen"> {phone}</span>
      </Button>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title={`Release ${phone}?`}
        action="Release"
        onConfirm={onRelease}
      >
        <p>
          Texts and calls to this number will no longer reach Deskbell, even emergencies. It stays in your
          Twilio account.
        </p>
      </ConfirmDialog>
    </li>
  );
}
