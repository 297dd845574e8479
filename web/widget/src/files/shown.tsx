/** Renders a message's attachments and their upload status. */
import type { AnnouncedFile, StoredFile } from "@deskbell/api-client";
import type { ComponentChildren } from "preact";
import type { Upload } from "../../../files/uploads.js";
import { clock, fill } from "../window/format.ts";
import type { Words } from "./context.ts";
import { icon } from "./icon.tsx";
import type { Kit } from "./kit.ts";

/** A file still missing after this long is shown as lost. */
const AWAITED_MS = 3_600_000;

const REASONS: Record<string, keyof Words> = {
  unreadable_file: "not_a_file",
  heic_unreadable: "heic",
  too_many_pixels: "too_many_pixels",
  body_too_large: "body_too_large",
  chat_files_full: "chat_files_full",
};

export function shown(kit: Kit, announced: AnnouncedFile[], at: Date, from: string | false) {
  const { stored, outgoing, context } = kit;
  const { words, scene } = context;
  const files = announced.map((file) => stored.of(file));
  const isOpen = files.some(({ state }) => state === "coming");
  return (
    <div class={isOpen && !from ? "files open" : "files"}>
      {files.map((file) => {
        const { id, kind, state } = file;
        const upload = outgoing.uploads.all.get(id);
        if (state === "removed") {
          kit.player.stop(id);
          return note(id, words[`${kind}Removed`]);
        }
        if (state === "coming" && !upload) {
          const isLost = file.refused || outgoing.isGivenUp(id) || Date.now() - at.getTime() > AWAITED_MS;
          if (!isLost) stored.expect();
          return note(id, words[isLost ? (`${kind}Lost` as const) : (`${kind}Coming` as const)]);
        }
        const whose = from ? fill(words[`${kind}From`], from) : words[`${kind}Own`];
        return (
          <div class="file" key={id}>
            {content(kit, file, upload?.draft.blob, `${whose}, ${clock(at, scene.locale)}`)}
            {state === "coming" && upload && progress(kit, upload)}
          </div>
        );
      })}
    </div>
  );
}

const note = (id: string, text: string) => (
  <p class="card" key={id}>
    <i>{text}</i>
  </p>
);

function content(kit: Kit, file: StoredFile, blob: Blob | undefined, label: string) {
  const { id, kind, name = "PDF", small_url } = file;
  if (kind === "voice") return kit.player.draw(file, blob, label, (text) => link(kit, file, "", text));
  if (kind === "photo") return link(kit, file, "photo", kit.pictures.draw(id, blob ?? small_url, label));
  return link(kit, file, "card", [
    icon("document"),
    <span class="hidden">{label}: </span>,
    <bdi>{name}</bdi>,
  ]);
}

function link({ stored }: Kit, file: StoredFile, look: string, children: ComponentChildren) {
  // Browsers only open tabs during a user gesture, so open it first and set the refreshed URL later.
  const renew = async (event: Event) => {
    const tab = stored.stale && window.open();
    if (!tab) return;
    event.preventDefault();
    tab.opener = null;
    await stored.read();
    const { url } = stored.of(file);
    if (url) tab.location.href = url;
    else tab.close();
  };
  if (!file.url?.startsWith("http")) return <span class={look}>{children}</span>;
  return (
    <a class={look} href={file.url} target="_blank" rel="noopener noreferrer" onClick={renew}>
      {children}
    </a>
  );
}

function progress(kit: Kit, upload: Upload) {
  const { words, scene } = kit.context;
  const { kind } = upload.draft;
  if (upload.state === "failed") return failure(kit, upload);
  if (upload.state === "sent") kit.stored.expect();
  const isOffline = scene.offline || !navigator.onLine;
  return <p class="meta">{words[isOffline ? (`${kind}Waits` as const) : (`${kind}Sending` as const)]}</p>;
}

function failure(
  { context: { words, scene }, outgoing, focus }: Kit,
  { draft: { id, kind }, code = "" }: Upload,
) {
  const phone = scene.info?.emergency_phone;
  const known = kind === "voice" && code === "unreadable_file" ? "unreadableVoice" : REASONS[code];
  const [before, after] = words.offCall.split("%");
  const call = phone && [
    before,
    <a href={phone.uri} dir="ltr">
      {phone.text}
    </a>,
    after,
  ];
  const press = (action: () => void) => () => {
    action();
    focus(".stage .scroll");
  };
  return (
    <div class="meta trouble" key="failure">
      <p role="alert">
        {words[`${kind}Failed`]} {known ? words[known] : (call ?? words.off)}
      </p>
      <button type="button" class="link" onClick={press(() => outgoing.uploads.retry(id))}>
        {words.retry}
      </button>
      <button type="button" class="link" onClick={press(() => outgoing.giveUp(id))}>
        {words.remove}
      </button>
    </div>
  );
}
