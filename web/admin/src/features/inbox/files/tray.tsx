/** Shows draft attachments above the composer. */
import { type Draft, FILES_MAX } from "../../../../../files/prepare.js";
import { HAS_KEYBOARD } from "../../../app/shortcuts.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import styles from "./tray.module.css";
import type { Chosen } from "./use-chosen.ts";
import { useKeptFiles } from "./use-kept-files.ts";
import { Voice } from "./voice.tsx";
import { TOO_MANY } from "./words.ts";

/** Skipped on touch screens, where focusing would open the keyboard. */
const backToField = () => HAS_KEYBOARD.matches && document.getElementById("composer")?.focus();

export function Tray({ chosen, isReply }: { chosen: Chosen; isReply: boolean }) {
  const { all, forAnswer, aside, preparing } = chosen;
  const said = forAnswer.length > FILES_MAX ? [TOO_MANY] : chosen.said;
  const waiting = isReply ? aside : all;
  const remove = (id: string) => {
    chosen.remove(id);
    backToField();
  };
  const takeUp = () => {
    chosen.takeUp();
    backToField();
  };
  return (
    <div className={styles.tray}>
      {(all.length > 0 || preparing > 0) && (
        <ul aria-label="Attachments">
          {all.map((draft, index) => (
            <li key={draft.id} data-aside={waiting.includes(draft) ? "" : undefined}>
              <Small draft={draft} place={index + 1} onRemove={() => remove(draft.id)} />
            </li>
          ))}
          {preparing > 0 && (
            <li>
              <Spinner label="Preparing file…" />
            </li>
          )}
        </ul>
      )}
      {waiting.length > 0 && (
        <p role="status">
          Notes can't include attachments. {waiting.length === 1 ? "This file" : "These files"} will stay
          here, unsent.
          {isReply && (
            <Button small look="quiet" onClick={takeUp}>
              Attach to reply
            </Button>
          )}
        </p>
      )}
      {said.length > 0 && (
        <p role="alert" className={styles.said}>
          {[...new Set(said)].join("\n")}
        </p>
      )}
    </div>
  );
}

function Small({ draft, place, onRemove }: { draft: Draft; place: number; onRemove: () => void }) {
  const address = useKeptFiles().address(draft.id);
  if (draft.kind === "voice")
    return (
      <>
        <Voice address={address} durationMs={draft.duration_ms} />
        <Button look="quiet" onClick={onRemove}>
          Delete
        </Button>
      </>
    );
  const name = draft.name ?? `Photo ${place}`;
  return (
    <>
      {draft.kind === "photo" ? (
        <img src={address} alt={name} draggable={false} />
      ) : (
        <span className={styles.name}>
          <Icon name="file" />
          <bdi>{name}</bdi>
        </span>
      )}
      <IconButton icon="close" label={`Remove ${name}`} onClick={onRemove} />
    </>
  );
}
