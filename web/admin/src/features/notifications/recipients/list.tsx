/** Sortable list of recipients. */
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Confirm } from "../../../ui/confirm.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import type { MenuEntry } from "../../../ui/menu-button.tsx";
import { Section } from "../../../ui/section.tsx";
import { Sortable } from "../../../ui/sortable.tsx";
import { dutyQuery, routingQuery } from "../../duty/data.ts";
import { recipientsQuery, sendersQuery } from "../data.ts";
import { reachOf } from "../status/reach.ts";
import type { Recipient, Settings } from "../types.ts";
import { remove, useOrder } from "./changes.ts";
import dialogStyles from "./dialog.module.css";
import { RecipientDialog } from "./dialog.tsx";
import styles from "./row.module.css";
import { Row } from "./row.tsx";
import { SaveContact } from "./save-contact.tsx";
import { ToldFirst, TurnsLeft } from "./turns.tsx";

interface Props {
  settings: Settings;
  recipients: readonly Recipient[];
  readOnly: boolean;
  onTest: (recipient: Recipient) => void;
  onCall: (recipient: Recipient) => void;
}

interface Asked {
  what: "edit" | "contact" | "remove";
  recipient: Recipient | null;
}

export function Recipients({ settings, recipients, readOnly, onTest, onCall }: Props) {
  const queries = useQueryClient();
  const order = useOrder();
  // Separate from `open` so the dialog keeps its content while closing.
  const [asked, setAsked] = useState<Asked>({ what: "edit", recipient: null });
  const [open, setOpen] = useState(false);
  const [addedId, setAddedId] = useState<string>();
  const ask = (next: Asked) => {
    setAsked(next);
    setOpen(true);
  };
  const close = () => setOpen(false);
  const hasOwner = recipients.some(({ role }) => role === "owner");
  const { data: senders } = useQuery(sendersQuery);
  const { data: stored } = useQuery(routingQuery);
  const groups = stored?.routing.groups ?? [];
  const reach = reachOf(settings, recipients, senders, groups.length > 0);
  const cannotCall = stored?.can_call === false;
  const add = () => ask({ what: "edit", recipient: null });
  const menuOf = (recipient: Recipient, index: number): MenuEntry[][] => {
    const move = (to: number) => ({
      disabled: !recipients[to],
      run: () => order.mutate({ id: recipient.id, to }),
    });
    return [
      [
        { label: "Edit", icon: "edit", run: () => ask({ what: "edit", recipient }) },
        { label: "Send test", icon: "send", run: () => onTest(recipient) },
        {
          label: "Place test call",
          icon: "phone",
          disabled: cannotCall,
          hint: cannotCall ? "Calling isn't set up" : undefined,
          run: () => onCall(recipient),
        },
        { label: "Save as contact", icon: "person", run: () => ask({ what: "contact", recipient }) },
      ],
      recipients.length > 1
        ? [
            { label: "Move up", icon: "up", ...move(index - 1) },
            { label: "Move down", icon: "down", ...move(index + 1) },
          ]
        : [],
      [{ label: "Remove", icon: "trash", danger: true, run: () => ask({ what: "remove", recipient }) }],
    ];
  };
  return (
    <Section
      title="Recipients"
      anchor="people"
      actions={
        !readOnly && (
          <Button look="quiet" icon="plus" onClick={add}>
            Add a phone number
          </Button>
        )
      }
    >
      {recipients.length === 0 ? (
        <div className={styles.nobody}>
          <p>When a customer starts a chat, we'll text you a link to reply.</p>
          {!readOnly && (
            <Button look="primary" onClick={add}>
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
              <Row
                recipient={recipient}
                isNew={recipient.id === addedId}
                readOnly={readOnly}
                onTest={() => onTest(recipient)}
                menu={menuOf(recipient, index)}
              />
            )}
          </Sortable>
        </div>
      )}
      {reach.by === "text" && (
        <small>
          {reach.words}
          <ToldFirst groups={groups} />
        </small>
      )}
      <RecipientDialog
        open={open && asked.what === "edit"}
        recipient={asked.recipient}
        suggestOwner={!hasOwner}
        onAdded={setAddedId}
        onClose={close}
      />
      <Dialog
        open={open && asked.what === "contact"}
        onOpenChange={(next) => !next && close()}
        title="Save as contact"
        description={
          <>
            To ring on a silenced phone, Deskbell must be saved as a priority contact. Follow these steps on{" "}
            <bdi>{asked.recipient?.name}</bdi>'s phone, or send them the contact card.
          </>
        }
      >
        <div className={dialogStyles.form}>
          <SaveContact textNumber={senders?.company_number} />
        </div>
      </Dialog>
      <Confirm
        open={open && asked.what === "remove"}
        onClose={close}
        title={`Remove ${asked.recipient?.name}?`}
        action="Remove"
        run={async () => {
          if (!asked.recipient) return;
          const { id } = asked.recipient;
          await remove(id);
          queries.setQueryData(recipientsQuery.queryKey, (known) => known?.filter((one) => one.id !== id));
          for (const { queryKey } of [routingQuery, dutyQuery]) void queries.invalidateQueries({ queryKey });
        }}
      >
        <p>
          <bdi>{asked.recipient?.name}</bdi> will stop getting texts
          {asked.recipient?.has_device && " and push notifications"}, and links in earlier texts will stop
          working. Their history stays in the delivery log.
        </p>
        {asked.recipient && <TurnsLeft recipient={asked.recipient} />}
      </Confirm>
    </Section>
  );
}
