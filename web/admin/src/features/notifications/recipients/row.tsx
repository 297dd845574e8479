/** A recipient's name, number, warnings, and custom preferences. */
import { useQuery } from "@tanstack/react-query";
import { Avatar } from "../../../ui/avatar.tsx";
import { Away } from "../../../ui/away.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { buttonClass } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuButton, type MenuEntry } from "../../../ui/menu-button.tsx";
import { sendersQuery } from "../data.ts";
import { intoView } from "../into-view.ts";
import { TYPES } from "../kinds.ts";
import { useWritten } from "../number.ts";
import { summary } from "../settings/nights.ts";
import type { Recipient } from "../types.ts";
import { duration } from "../words.ts";
import { mailWords } from "./mailed.ts";
import { Obstacle, obstacleWord } from "./obstacle.tsx";
import styles from "./row.module.css";
import { wishes } from "./wishes.ts";

interface Props {
  recipient: Recipient;
  isNew: boolean;
  readOnly: boolean;
  onTest: () => void;
  menu: readonly (readonly MenuEntry[])[];
}

export function Row({ recipient, isNew, readOnly, onTest, menu }: Props) {
  const { name, phone, role, types, quiet_hours, email_when, away_until, has_device } = recipient;
  const { data: senders } = useQuery(sendersQuery);
  const written = useWritten();
  const obstacle = obstacleWord(recipient);
  return (
    <div ref={isNew ? intoView : undefined} className={`${styles.row} flush`}>
      <Avatar name={name} />
      <div className={styles.words}>
        <p>
          <bdi>{name}</bdi>
          {role === "owner" && !/\bowner\b/i.test(name) && ", owner"}
        </p>
        <p className={styles.number}>
          <small dir="ltr">{written(phone)}</small>
          {obstacle ? <Badge tone={obstacle.tone}>{obstacle.word}</Badge> : <Away until={away_until} />}
        </p>
        {has_device && <small>{appWords(recipient)}</small>}
        {senders && email_when !== "never" && <small>{mailWords(recipient, senders)}</small>}
        {types && types.length < TYPES.length && <small>{wishes(types)}</small>}
        {quiet_hours && <small>Quiet hours: {summary(quiet_hours)}</small>}
        {obstacle && <Obstacle recipient={recipient} readOnly={readOnly} onTest={onTest} />}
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

function appWords({ text_after_s, alerts_fail }: Recipient): string {
  if (alerts_fail) return "Push notifications are failing on one of their devices. See Settings > Health.";
  return text_after_s === 0
    ? "Also gets push notifications"
    : `Push notification first, then a text after ${duration(text_after_s)}`;
}
