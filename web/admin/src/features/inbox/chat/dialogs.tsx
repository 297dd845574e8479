/** Whatever opens over a chat. It is loaded when the first of them is wanted. */
import type { Conversation } from "../../../api/types.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import type { Actions } from "../actions.ts";
import { BlockDialog } from "./block-dialog.tsx";
import { CloseDialog } from "./close-dialog.tsx";
import { ContactDialog } from "./contact-dialog.tsx";
import { Customer } from "./customer.tsx";
import { DeleteDialog } from "./delete-dialog.tsx";
import { GiveDialog } from "./give-dialog.tsx";
import { MailDialog } from "./mail-dialog.tsx";

const DIALOGS = {
  block: BlockDialog,
  close: CloseDialog,
  contact: ContactDialog,
  delete: DeleteDialog,
  give: GiveDialog,
  mail: MailDialog,
};

export type Question = keyof typeof DIALOGS | "customer";

/** What the parts of a chat share. */
export interface ChatProps {
  conversation: Conversation;
  actions: Actions;
  ask: (question: Question | null) => void;
}

export default function Dialogs({ question, ...chat }: ChatProps & { question: Question }) {
  const onClose = () => chat.ask(null);
  if (question === "customer")
    return (
      <Dialog open onOpenChange={onClose} title="Customer">
        <Customer {...chat} />
      </Dialog>
    );
  const Asked = DIALOGS[question];
  return <Asked conversation={chat.conversation} actions={chat.actions} onClose={onClose} />;
}
