/** Sortable list of recipients. */

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import type { MenuEntry } from "../../../ui/menu-button.tsx";
import { Section } from "../../../ui/section.tsx";
import { Sortable } from "../../../ui/sortable.tsx";
import { routingQuery } from "../../on-call/queries.ts";
import { sendersQuery } from "../queries.ts";
import { getReachability } from "../status/staff-reachability.ts";
import type { Recipient, Settings } from "../types.ts";
import { useReorderRecipients } from "./mutations.ts";
import { RecipientDialog } from "./recipient-dialog.tsx";
import styles from "./recipient-row.module.css";
import { RecipientRow } from "./recipient-row.tsx";
import { RemoveRecipientDialog } from "./remove-dialog.tsx";
import { NotifiedFirstNote } from "./routing-notes.tsx";
import { SaveContact } from "./save-contact.tsx";

interface Props {
  settings: Settings;
  recipients: readonly Recipient[];
  readOnly: boolean;
  onTest: (recipient: Recipient) => void;
  onCall: (recipient: Recipient) => void;
}

interface DialogState {
  kind: "edit" | "contact" | "remove";
  recipient: Recipient | null;
}

export function RecipientList({ settings, recipients, readOnly, onTest, onCall }: Props) {
  const order = useReorderRecipients();
  // Separate from `open` so the dialog keeps its content while closing.
  const [dialog, setDialog] = useState<DialogState>({ kind: "edit", recipient: null });
  const [open, setOpen] = useState(false);
  const [addedId, setAddedId] = useState<string>();
  const openDialog = (next: DialogState) => {
    setDialog(next);
    setOpen(true);
  };
  const close = () => setOpen(false);

  const hasOwner = recipients.some(({ role }) => role === "owner");
  const { data: senders } = useQuery(sendersQuery);
  const { data: stored } = useQuery(routingQuery);
  const groups = stored?.routing.groups ?? [];
  const reachability = getReachability(settings, recipients, senders, groups.length > 0);
  const cannotCall = stored?.can_call === false;

  const add = () => openDialog({ kind: "edit", recipient: null });
  const menuEntries = (recipient: Recipient, index: number): MenuEntry[][] => {
    const move = (to: number) => ({
      disabled: !recipients[to],
      run: () => order.mutate({ id: recipient.id, to }),
    });
    return [
      [
        { label: "Edit", icon: "edit", run: () => openDialog({ kind: "edit", recipient }) },
        { label: "Send test", icon: "send", run: () => onTest(recipient) },
        {
          label: "Place test call",
          icon: "phone",
          disabled: cannotCall,
          hint: cannotCall ? "Calling isn't set up" : undefined,
          run: () => onCall(recipient),
        },
        { label: "Save as contact", icon: "person", run: () => openDialog({ kind: "contact", recipient }) },
      ],
      recipients.length > 1
        ? [
            { label: "Move up", icon: "up", ...move(index - 1) },
            { label: "Move down", icon: "down", ...move(index + 1) },
          ]
        : [],
      [
        {
          label: "Remove",
          icon: "trash",
          danger: true,
          run: () => openDialog({ kind: "remove", recipient }),
        },
      ],
    ];
  };

  return (
    <Section
      title="Recipients"
      anchor="people"
      actions={
        !readOnly && (
          <Button variant="quiet" icon="plus" onClick={add}>
            Add a phone number
          </Button>
        )
      }
    >
      {recipients.length === 0 ? (
        <div className={styles.empty}>
          <p>When a customer starts a chat, we'll text you a link to reply.</p>
          {!readOnly && (
            <Button variant="primary" onClick={add}>
              Add your number
            </Button>
          )}
        </div>
      ) : (
        <div className={styles.people}>
          <Sortable
            label="Recipients"
            items={recipients}
            keyOf={({ id }) => id}
            nameOf={({ name }) => name}
            onMove={readOnly ? undefined : (id, to) => order.mutate({ id, to })}
          >
            {(recipient, index) => (
              <RecipientRow
                recipient={recipient}
                isNew={recipient.id === addedId}
                readOnly={readOnly}
                onTest={() => onTest(recipient)}
                menu={menuEntries(recipient, index)}
              />
            )}
          </Sortable>
        </div>
      )}
      {reachability.by === "text" && (
        <small>
          {reachability.message}
          <NotifiedFirstNote groups={groups} />
        </small>
      )}
      <RecipientDialog
        open={open && dialog.kind === "edit"}
        recipient={dialog.recipient}
        suggestOwner={!hasOwner}
        onAdded={setAddedId}
        onClose={close}
      />
      <Dialog
        open={open && dialog.kind === "contact"}
        onClose={close}
        title="Save as contact"
        description={
          <>
            To ring on a silenced phone, Deskbell must be saved as a priority contact. Follow these steps on{" "}
            <bdi>{dialog.recipient?.name}</bdi>'s phone, or send them the contact card.
          </>
        }
      >
        <div className="stack">
          <SaveContact textNumber={senders?.company_number} />
        </div>
      </Dialog>
      {dialog.recipient && (
        <RemoveRecipientDialog
          recipient={dialog.recipient}
          open={open && dialog.kind === "remove"}
          onClose={close}
        />
      )}
    </Section>
  );
}
