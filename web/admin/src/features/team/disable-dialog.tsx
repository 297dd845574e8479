/** Confirms disabling a teammate, and offers to remove whatever would still send them chats. */

import type { Member } from "@deskbell/core/api/types.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { queryClient } from "../../app/query-client.ts";
import { useMe } from "../../app/session.ts";
import { Checkbox } from "../../ui/checkbox.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toast } from "../../ui/toast.tsx";
import { recipientsQuery } from "../notifications/queries.ts";
import { RemovalImpact } from "../notifications/recipients/removal-impact.tsx";
import { removeAndRefresh } from "../notifications/recipients/remove-dialog.tsx";
import styles from "./disable-dialog.module.css";
import { accessQuery, destinationsOf } from "./remaining-access.ts";
import { setActive } from "./set-active.ts";

interface Props {
  member: Member;
  open: boolean;
  onClose: () => void;
}

export function DisableDialog({ member: { id, name, email }, open, onClose }: Props) {
  const recipients = useQuery({ ...recipientsQuery, enabled: open }).data;
  const phone = recipients?.find(({ user_id }) => user_id === id);
  const { data: access, isError } = useQuery({ ...accessQuery(id), enabled: open });
  const me = useMe();
  const destinations = access ? destinationsOf(access).filter((destination) => destination.id !== me.id) : [];

  const [stopsTexts, setStopsTexts] = useState(true);
  const [removesNumber, setRemovesNumber] = useState(true);
  const [selected, setSelected] = useState<Record<string, boolean>>({});
  // The business may depend on what they set up, so only transcripts to their own address are selected at first.
  const ownAddresses = [email, phone?.email].map((address) => address?.toLowerCase());
  const isSelected = (destination: string) =>
    selected[destination] ?? ownAddresses.includes(destination.toLowerCase());

  const disable = async () => {
    await setActive(id, { active: false, stop_texts: stopsTexts });
    try {
      if (phone && stopsTexts && removesNumber) {
        await removeAndRefresh(phone);
      }
      for (const destination of destinations) {
        if (isSelected(destination.id)) {
          await destination.remove();
        }
      }
    } finally {
      void queryClient.invalidateQueries();
    }
    toast({ title: `${name} can no longer log in` });
  };

  return (
    <ConfirmDialog
      open={open}
      onClose={onClose}
      title={`Disable ${name}?`}
      action="Disable"
      onConfirm={disable}
    >
      <div className={styles.sections}>
        <p>
          {name} will be logged out everywhere, and their chats will be unassigned. Their messages won't be
          deleted.
        </p>
        {!!access?.tokens.length && <p>Their API tokens will be deleted: {access.tokens.join(", ")}.</p>}
        {phone && (
          <Checkbox
            label={`Also stop texts to ${formatPhone(phone.phone)}`}
            hint="Chat links that were sent there will stop working."
            checked={stopsTexts}
            onChange={setStopsTexts}
          />
        )}
        {phone && stopsTexts && (
          <Checkbox
            label="Remove their number"
            hint="We ignore texts from a number that's still listed, so they couldn't reach you as a customer, even in an emergency."
            checked={removesNumber}
            onChange={setRemovesNumber}
          />
        )}
        {phone && stopsTexts && removesNumber && <RemovalImpact recipient={phone} />}
        {recipients && !phone && (
          <p>
            No phone is linked to their account. If they get texts, remove their number in Mobile
            Notifications.
          </p>
        )}
        {isError && (
          <Notice kind="bad">
            Couldn't load what they set up. Check your webhooks, recipients, and transcript address.
          </Notice>
        )}
        {destinations.length > 0 && (
          <div>
            <p>{name} set up or uses the following. Each keeps receiving chats unless you remove it.</p>
            {destinations.map(({ id, label, detail }) => (
              <Checkbox
                key={id}
                label={label}
                hint={detail}
                checked={isSelected(id)}
                onChange={(checked) => setSelected({ ...selected, [id]: checked })}
              />
            ))}
          </div>
        )}
      </div>
    </ConfirmDialog>
  );
}
