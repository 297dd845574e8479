/** A recipient's name, number, warnings, and custom preferences. */

import { Avatar } from "../../../ui/avatar.tsx";
import { buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton, type MenuEntry } from "../../../ui/menu-button.tsx";
import { NOTICE_TYPES } from "../notice-kinds.ts";
import { scrollRowIntoView } from "../scroll-into-view.ts";
import { formatQuietHours } from "../settings/quiet-schedule.ts";
import type { Recipient } from "../types.ts";
import { ContactMethods } from "./contact-methods.tsx";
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
  const { name, role, types, quiet_hours } = recipient;
  const warning = warningBadge(recipient);

  return (
    <div ref={isNew ? scrollRowIntoView : undefined} className={`${styles.row} flush`}>
      <Avatar name={name} />
      <div className="row-text">
        <p>
          <bdi>{name}</bdi>
          {role === "owner" && !/\bowner\b/i.test(name) && ", owner"}
        </p>
        <ContactMethods recipient={recipient} />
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
