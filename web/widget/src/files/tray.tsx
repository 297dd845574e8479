/** Renders unsent attachments above the message field, or the recording bar in its place. */
import type { Draft } from "../../../files/prepare.js";
import { minutes, RECORDING_MAX_MS } from "../../../files/record.js";
import { interpolate } from "../ui/format.ts";
import { icon } from "./icon.tsx";
import type { FileServices } from "./render-dependencies.ts";

const WARN_MS = RECORDING_MAX_MS - 10_000;

export function renderTray(services: FileServices) {
  const { context, outgoing, recorder } = services;
  const { strings } = context;
  const { drafts, error, preparing } = outgoing;
  if (recorder.ms !== undefined) {
    return renderRecordingBar(services, recorder.ms);
  }

  const interrupted = drafts.filter(({ id, kind }) => kind === "voice" && !recorder.stopped.has(id))[0];
  const tiles = drafts.filter(({ kind }) => kind !== "voice");
  return (
    <div class="tray">
      {error && (
        <p class="problem" role="alert">
          {strings[error]}
        </p>
      )}
      {interrupted && <p role="alert">{interpolate(strings.cut, minutes(interrupted.duration_ms ?? 0))}</p>}
      {(tiles.length > 0 || preparing > 0) && (
        <ul aria-label={strings.chosen}>
          {tiles.map((draft, index) => renderTile(services, draft, index))}
          {preparing > 0 && <li class="preparing">{strings.preparing}</li>}
        </ul>
      )}
      {drafts.filter(({ kind }) => kind === "voice").map((draft) => renderVoiceDraft(services, draft))}
    </div>
  );
}

function renderTile(
  { context: { strings }, outgoing, pictures, focus }: FileServices,
  draft: Draft,
  index: number,
) {
  const name = draft.name ?? `${strings.photo} ${index + 1}`;
  const remove = () => {
    outgoing.discard(draft.id);
    focus(".box > .icon");
  };

  return (
    <li key={draft.id}>
      {draft.name === undefined ? (
        pictures.render(draft.id, draft.blob, name)
      ) : (
        <span class="picture name" dir="auto">
          {name}
        </span>
      )}
      <button type="button" aria-label={`${strings.remove}: ${name}`} onClick={remove}>
        {icon("remove")}
      </button>
    </li>
  );
}

function renderVoiceDraft({ context: { strings }, outgoing, player, focus }: FileServices, draft: Draft) {
  const remove = () => {
    player.stop(draft.id);
    outgoing.discard(draft.id);
    focus(".box > .icon + .icon");
  };
  const link = (text: string) => (
    <a href={player.getObjectUrl(draft.blob)} target="_blank" rel="noopener">
      {text}
    </a>
  );

  return (
    <div class="row" key={draft.id}>
      {player.render(draft, draft.blob, strings.voice, link)}
      <button type="button" class="link" onClick={remove}>
        {strings.delete}
      </button>
    </div>
  );
}

function renderRecordingBar({ context, recorder, focus }: FileServices, ms: number) {
  const { strings } = context;
  const cancel = () => {
    recorder.cancel();
    focus(".box > .icon + .icon");
  };

  // The widget's focus trap relies on its last button, which is hidden while recording.
  const wrapFocus = (event: KeyboardEvent) => {
    const first = context.element("[aria-modal=true] button");
    if (!first || event.key !== "Tab" || event.shiftKey) {
      return;
    }
    event.preventDefault();
    first.focus();
  };

  return (
    <div class="recording row" role="group" aria-label={strings.recording}>
      <p role="timer" class={ms >= WARN_MS ? "late" : ""}>
        <b>{minutes(ms - (ms % 1000))}</b> {interpolate(strings.of, minutes(RECORDING_MAX_MS))}
      </p>
      <button type="button" class="link" onClick={cancel}>
        {strings.cancel}
      </button>
      <button type="button" class="primary" onClick={() => recorder.stop()} onKeyDown={wrapFocus}>
        {strings.stop}
      </button>
    </div>
  );
}
