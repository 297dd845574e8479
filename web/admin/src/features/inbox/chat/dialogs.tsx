/** All chat dialogs, lazy-loaded together on first use. */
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

/** Props shared by the chat's components. */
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
