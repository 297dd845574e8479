/** All chat dialogs, lazy-loaded together on first use. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import { Dialog } from "../../../../ui/dialog.tsx";
import type { ChatActions } from "../../use-chat-actions.ts";
import { CustomerDetails } from "../details/customer-details.tsx";
import { AssignDialog } from "./assign-dialog.tsx";
import { BlockDialog } from "./block-dialog.tsx";
import { CloseDialog } from "./close-dialog.tsx";
import { ConsentDialog } from "./consent-dialog.tsx";
import { ContactDialog, SaveNumberDialog } from "./contact-dialog.tsx";
import { DeleteDialog } from "./delete-dialog.tsx";
import { JobDialog } from "./job-dialog.tsx";
import { ReminderDialog } from "./reminder-dialog.tsx";
import { StopTextingDialog } from "./stop-texting-dialog.tsx";
import { TranscriptDialog } from "./transcript-dialog.tsx";

const DIALOGS = {
  block: BlockDialog,
  close: CloseDialog,
  consent: ConsentDialog,
  contact: ContactDialog,
  delete: DeleteDialog,
  give: AssignDialog,
  job: JobDialog,
  mail: TranscriptDialog,
  reminder: ReminderDialog,
  saveNumber: SaveNumberDialog,
  stopTexting: StopTextingDialog,
};

export type ChatDialogName = keyof typeof DIALOGS | "customer";

/** Props shared by the chat's components. */
export interface ChatProps {
  conversation: Conversation;
  actions: ChatActions;
  openDialog: (dialog: ChatDialogName | null) => void;
}

export interface ChatDialogProps extends Omit<ChatProps, "openDialog"> {
  onClose: () => void;
}

export default function ChatDialogs({ dialog, ...chat }: ChatProps & { dialog: ChatDialogName }) {
  const onClose = () => chat.openDialog(null);
  if (dialog === "customer") {
    return (
      <Dialog open onClose={onClose} title="Customer">
        <CustomerDetails {...chat} />
      </Dialog>
    );
  }
  const ActiveDialog = DIALOGS[dialog];
  return <ActiveDialog conversation={chat.conversation} actions={chat.actions} onClose={onClose} />;
}
