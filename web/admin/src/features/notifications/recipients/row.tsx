/** One recipient: who, which number, what they get, and what stands in the way. */
import { Menu } from "@base-ui/react/menu";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Avatar } from "../../../ui/avatar.tsx";
import { Away } from "../../../ui/away.tsx";
import { Badge } from "../../../ui/badge.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { MenuItem, MenuPopup } from "../../../ui/menu.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { sendersQuery } from "../data.ts";
import { summary } from "../settings/nights.ts";
import type { Recipient } from "../types.ts";
import { DISABLED_WORDS, ROLE_WORDS, readable, wishes } from "../words.ts";
import { useEdit } from "./changes.ts";
import { mailWords } from "./mailed.ts";
import styles from "./row.module.css";

interface Props {
  recipient: Recipient;
  readOnly: boolean;
  onTest: () => void;
  onEdit: () => void;
  onRemove: () => void;
  onUp: (() => void) | undefined;
  onDown: (() => void) | undefined;
}

export function Row({ recipient, readOnly, onTest, onEdit, onRemove, onUp, onDown }: Props) {
  const { name, phone, role, types, quiet_hours, verified, email_when } = recipient;
  const { data: senders } = useQuery(sendersQuery);
  return (
    <div className={styles.row}>
      <Avatar name={name} />
      <div className={styles.words}>
        <p className={styles.first}>
          <bdi className={styles.name}>{name}</bdi>
          <Badge tone={role === "owner" ? "accent" : "plain"}>{ROLE_WORDS[role]}</Badge>
          <Away until={recipient.away_until} />
        </p>
        <p className={styles.phone}>
          <span dir="ltr">{readable(phone)}</span>
          {verified && (
            <span className={styles.verified}>
              <Icon name="check" size={14} />
              Confirmed
            </span>
          )}
        </p>
        {senders && email_when !== "never" && (
          <p className={styles.wishes}>{mailWords(recipient, senders)}</p>
        )}
        <p className={styles.wishes}>{wishes(types)}</p>
        {quiet_hours && <p className={styles.wishes}>Only urgent ones {summary(quiet_hours)}</p>}
      </div>
      {!readOnly && (
        <div className={styles.buttons}>
          <Button small icon="send" aria-label={`Send ${name} a test`} onClick={onTest}>
            Test
          </Button>
          <Menu.Root>
            <Menu.Trigger render={<IconButton icon="more" label={`More for ${name}`} />} />
            <MenuPopup align="end">
              <MenuItem icon="edit" onClick={onEdit}>
                Edit
              </MenuItem>
              {onUp && (
                <MenuItem icon="up" onClick={onUp}>
                  Move up
                </MenuItem>
              )}
              {onDown && (
                <MenuItem icon="down" onClick={onDown}>
                  Move down
                </MenuItem>
              )}
              <MenuItem icon="trash" onClick={onRemove}>
                Remove
              </MenuItem>
            </MenuPopup>
          </Menu.Root>
        </div>
      )}
      <Obstacle recipient={recipient} readOnly={readOnly} />
      {verified && !recipient.disabled_reason && recipient.texts_fail && <Failing id={recipient.id} />}
    </div>
  );
}

/** Texts are sent, and do not arrive. */
function Failing({ id }: { id: string }) {
  return (
    <div className={styles.obstacle}>
      <Notice kind="warning">
        <p>
          <strong>Texts do not arrive</strong>
          <br />
          <Link to="/notifications" search={{ tab: "log", recipient_id: id }}>
            The log says why
          </Link>
          . Once one arrives, all is well again: send a test.
        </p>
      </Notice>
    </div>
  );
}

/** Why this recipient gets no texts. */
function Obstacle({ recipient, readOnly }: { recipient: Recipient; readOnly: boolean }) {
  const edit = useEdit();
  const { id, name, verified, disabled_reason } = recipient;
  if (!disabled_reason && verified) return null;
  const off = disabled_reason ? DISABLED_WORDS[disabled_reason] : null;
  const remedy = off
    ? { label: off.done, change: { disabled_reason: null } }
    : { label: "Confirm the number", change: { verified: true } };
  return (
    <div className={styles.obstacle}>
      <Notice kind="warning">
        <p>
          <strong>{off ? off.title : "Not confirmed"}</strong>
          <br />
          {off
            ? off.remedy
            : "Only tests are sent here. Send one; when it has arrived, confirm that the number is theirs."}
        </p>
        {edit.error && <p role="alert">{edit.error.message}</p>}
        {!readOnly && (
          <Button
            small
            busy={edit.isPending}
            aria-label={`${remedy.label}: ${name}`}
            onClick={() => edit.mutate({ id, change: remedy.change })}
          >
            {remedy.label}
          </Button>
        )}
      </Notice>
    </div>
  );
}
