/** A recipient's name, number, warnings, and custom preferences. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Avatar } from "../../../ui/avatar.tsx";
import { AwayBadge } from "../../../ui/away-badge.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton, type MenuEntry } from "../../../ui/menu-button.tsx";
import { NOTICE_TYPES } from "../notice-kinds.ts";
import { sendersQuery } from "../queries.ts";
import { scrollRowIntoView } from "../scroll-into-view.ts";
import { formatQuietHours } from "../settings/quiet-schedule.ts";
import { formatDuration } from "../strings.ts";
import type { Recipient } from "../types.ts";
import { describeEmailStatus } from "./email-policy.ts";
import { formatNoticeTypes } from "./format-notice-types.ts";
import styles from "./recipient-row.module.css";
import { RecipientWarning, warningBadge } from "./recipient-warning.tsx";

interface Props {
  recipient: Recipient;
  isNew: boolean;
  readOnly: boolean;
  onTest: () => void;
  menu: readonly (readonly MenuEntry[])[];
}

export function RecipientRow({ recipient, isNew, readOnly, onTest, menu }: Props) {
  const { name, phone, role, types, quiet_hours, email_when, away_until, has_device } = recipient;
  const { data: senders } = useQuery(sendersQuery);
  const warning = warningBadge(recipient);
  return (
    <div ref={isNew ? scrollRowIntoView : undefined} className={`${styles.row} flush`}>
      <Avatar name={name} />
      <div className="row-text">
        <p>
          <bdi>{name}</bdi>
          {role === "owner" && !/\bowner\b/i.test(name) && ", owner"}
        </p>
        <p className={styles.number}>
          <small dir="ltr">{formatPhone(phone)}</small>
          {warning ? <Badge tone={warning.tone}>{warning.label}</Badge> : <AwayBadge until={away_until} />}
        </p>
        {has_device && <small>{describePushStatus(recipient)}</small>}
        {senders && email_when !== "never" && <small>{describeEmailStatus(recipient, senders)}</small>}
        {types && types.length < NOTICE_TYPES.length && <small>{formatNoticeTypes(types)}</small>}
        {quiet_hours && <small>Quiet hours: {formatQuietHours(quiet_hours)}</small>}
        {warning && <RecipientWarning recipient={recipient} readOnly={readOnly} onTest={onTest} />}
      </div>
      {!readOnly && (
        <MenuButton
          label={`More actions for ${name}`}
          className={buttonClass("icon")}
          align="end"
          entries={menu}
        >
          <Icon name="more" />
        </MenuButton>
      )}
    </div>
  );
}

function describePushStatus({ text_after_s, alerts_fail }: Recipient): string {
  if (alerts_fail) return "Push notifications are failing on one of their devices. See Settings > Health.";
  return text_after_s === 0
    ? "Also gets push notifications"
    : `Push notification first, then a text after ${formatDuration(text_after_s)}`;
}
