/** How a person is reached: by text, push notification, and email. */

import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { AwayBadge } from "../../../ui/away-badge.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { sendersQuery } from "../queries.ts";
import { formatDuration } from "../strings.ts";
import type { Recipient } from "../types.ts";
import { describeEmailStatus } from "./email-policy.ts";
import styles from "./recipient-row.module.css";
import { warningBadge } from "./recipient-warning.tsx";

export function ContactMethods({ recipient }: { recipient: Recipient }) {
  const { phone, email_when, away_until, has_device } = recipient;
  const { data: senders } = useQuery(sendersQuery);
  const warning = warningBadge(recipient);
  return (
    <>
      <p className={styles.number}>
        <small dir="ltr">{formatPhone(phone)}</small>
        {warning ? <Badge tone={warning.tone}>{warning.label}</Badge> : <AwayBadge until={away_until} />}
      </p>
      {has_device && <small>{describePushStatus(recipient)}</small>}
      {senders && email_when !== "never" && <small>{describeEmailStatus(recipient, senders)}</small>}
    </>
  );
}

function describePushStatus({ text_after_s, alerts_fail }: Recipient): string {
  if (alerts_fail) {
    return "Push notifications are failing on one of their devices. See Settings > Health.";
  }
  return text_after_s === 0
    ? "Also gets push notifications"
    : `Push notification first, then a text after ${formatDuration(text_after_s)}`;
}
