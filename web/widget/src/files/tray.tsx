/** Renders unsent attachments above the message field, or the recording bar in its place. */
import type { Draft } from "../../../files/prepare.js";
import { minutes, RECORDING_MAX_MS } from "../../../files/record.js";
import { fill } from "../window/format.ts";
import { icon } from "./icon.tsx";
import type { Kit } from "./kit.ts";

const WARN_MS = RECORDING_MAX_MS - 10_000;

export function tray(kit: Kit) {
  const { context, outgoing, recorder } = kit;
  const { words } = context;
  const { drafts, note, preparing } = outgoing;
  if (recorder.ms !== undefined) return recording(kit, recorder.ms);
  const cut = drafts.filter(({ id, kind }) => kind === "voice" && !recorder.stopped.has(id))[0];
  const small = drafts.filter(({ kind }) => kind !== "voice");
  return (
    <div class="tray">
      {note && (
        <p class="problem" role="alert">
          {words[note]}
        </p>
      )}
      {cut && <p role="alert">{fill(words.cut, minutes(cut.duration_ms ?? 0))}</p>}
      {(small.length > 0 || preparing > 0) && (
        <ul aria-label={words.chosen}>
          {small.map((draft, place) => thumb(kit, draft, place))}
          {preparing > 0 && <li class="preparing">{words.preparing}</li>}
        </ul>
      )}
      {drafts.filter(({ kind }) => kind === "voice").map((draft) => recorded(kit, draft))}
    </div>
  );
}

function thumb({ context: { words }, outgoing, pictures, focus }: Kit, draft: Draft, place: number) {
  const name = draft.name ?? `${words.photo} ${place + 1}`;
  const remove = () => {
    outgoing.discard(draft.id);
    focus(".box > .icon");
  };
  return (
    <li key={draft.id}>
      {draft.kind === "photo" ? (
        pictures.draw(draft.id, draft.blob, name)
      ) : (
        <span class="picture name" dir="auto">
          {name}
        </span>
      )}
      <button type="button" aria-label={`${words.remove}: ${name}`} onClick={remove}>
        {icon("remove")}
      </button>
    </li>
  );
}

function recorded({ context: { words }, outgoing, player, focus }: Kit, draft: Draft) {
  const remove = () => {
    player.stop(draft.id);
    outgoing.discard(draft.id);
    focus(".box > .icon + .icon");
  };
  const link = (text: string) => (
    <a href={player.addressOf(draft.blob)} target="_blank" rel="noopener">
      {text}
    </a>
  );
  return (
    <div class="row" key={draft.id}>
      {player.draw(draft, draft.blob, words.voice, link)}
      <button type="button" class="link" onClick={remove}>
        {words.delete}
      </button>
    </div>
  );
}

function recording({ context, recorder, focus }: Kit, ms: number) {
  const { words } = context;
  const cancel = () => {
    recorder.cancel();
    focus(".box > .icon + .icon");
  };
  // The widget's focus trap relies on its last button, which is hidden while recording.
  const wrap = (event: KeyboardEvent) => {
    const first = context.element("[aria-modal=true] button");
    if (!first || event.key !== "Tab" || event.shiftKey) return;
    event.preventDefault();
    first.focus();
  };
  return (
    <div class="recording row" role="group" aria-label={words.recording}>
      <p role="timer" class={ms >= WARN_MS ? "late" : ""}>
        <b>{minutes(ms - (ms % 1000))}</b> {fill(words.of, minutes(RECORDING_MAX_MS))}
      </p>
      <button type="button" class="link" onClick={cancel}>
        {words.cancel}
      </button>
      <button type="button" class="primary" onClick={() => recorder.stop()} onKeyDown={wrap}>
        {words.stop}
      </button>
    </div>
  );
}
