/** An invitation or reset link. It can't be retrieved later, so it stays until dismissed. */
import type { PersonalLink } from "../../api/types.ts";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { Until } from "../../ui/time.tsx";

interface Props {
  link: PersonalLink;
  name: string;
  /** Completes the sentence "Anyone who has it …". */
  purpose: string;
  onDone: () => void;
}

export function LinkShown({ link, name, purpose, onDone }: Props) {
  return (
    <>
      <p>
        Share this link privately with <strong>{name}</strong>. Anyone who has it {purpose}. It expires{" "}
        <Until at={link.expires_at} />.
      </p>
      <CopyBox text={link.url} what="link" />
      <p>
        <b>You won't see this link again.</b> If you lose it, create a new one.
      </p>
      <DialogActions>
        <Button look="primary" onClick={onDone}>
          Done
        </Button>
      </DialogActions>
    </>
  );
}
