/** Renders a message's attachments and their upload status. */
import type { AnnouncedFile, StoredFile } from "@deskbell/api-client";
import type { ComponentChildren } from "preact";
import type { Upload } from "../../../files/uploads.js";
import { formatTime, interpolate } from "../ui/format.ts";
import type { Strings } from "./context.ts";
import { icon } from "./icon.tsx";
import type { FileServices } from "./render-dependencies.ts";

/** A file still missing after this long is shown as lost. */
const UPLOAD_TIMEOUT_MS = 3_600_000;

const ERROR_KEYS: Record<string, keyof Strings> = {
  unreadable_file: "not_a_file",
  heic_unreadable: "heic",
  too_many_pixels: "too_many_pixels",
  body_too_large: "body_too_large",
  chat_files_full: "chat_files_full",
};

export function renderAttachments(
  services: FileServices,
  attachments: AnnouncedFile[],
  at: Date,
  from: string | false,
) {
  const { stored, outgoing, context } = services;
  const { strings, snapshot } = context;
  const files = attachments.map((file) => stored.get(file));
  const isUploading = files.some(({ state }) => state === "coming");
  return (
    <div class={isUploading && !from ? "files open" : "files"}>
      {files.map((file) => {
        const { id, kind, state } = file;
        const upload = outgoing.uploads.all.get(id);
        if (state === "removed") {
          services.player.stop(id);
          return renderPlaceholder(id, strings[`${kind}Removed`]);
        }
        if (state === "coming" && !upload) {
          const isLost =
            file.refused || outgoing.isAbandoned(id) || Date.now() - at.getTime() > UPLOAD_TIMEOUT_MS;
          if (!isLost) stored.requestRefresh();
          return renderPlaceholder(
            id,
            strings[isLost ? (`${kind}Lost` as const) : (`${kind}Coming` as const)],
          );
        }
        const description = from ? interpolate(strings[`${kind}From`], from) : strings[`${kind}Own`];
        return (
          <div class="file" key={id}>
            {renderFile(
              services,
              file,
              upload?.draft.blob,
              `${description}, ${formatTime(at, snapshot.locale)}`,
            )}
            {state === "coming" && upload && renderProgress(services, upload)}
          </div>
        );
      })}
    </div>
  );
}

const renderPlaceholder = (id: string, text: string) => (
  <p class="card" key={id}>
    <i>{text}</i>
  </p>
);

function renderFile(services: FileServices, file: StoredFile, blob: Blob | undefined, label: string) {
  const { id, kind, name = "PDF", small_url } = file;
  if (kind === "voice")
    return services.player.render(file, blob, label, (text) => renderLink(services, file, "", text));
  if (kind === "photo")
    return renderLink(services, file, "photo", services.pictures.render(id, blob ?? small_url, label));
  return renderLink(services, file, "card", [
    icon("document"),
    <span class="hidden">{label}: </span>,
    <bdi>{name}</bdi>,
  ]);
}

function renderLink(
  { stored }: FileServices,
  file: StoredFile,
  className: string,
  children: ComponentChildren,
) {
  // Browsers only open tabs during a user gesture, so open it first and set the refreshed URL later.
  const renew = async (event: Event) => {
    const tab = stored.stale && window.open();
    if (!tab) return;
    event.preventDefault();
    tab.opener = null;
    await stored.refresh();
    const { url } = stored.get(file);
    if (url) tab.location.href = url;
    else tab.close();
  };
  if (!file.url?.startsWith("http")) return <span class={className}>{children}</span>;
  return (
    <a class={className} href={file.url} target="_blank" rel="noopener noreferrer" onClick={renew}>
      {children}
    </a>
  );
}

function renderProgress(services: FileServices, upload: Upload) {
  const { strings, snapshot } = services.context;
  const { kind } = upload.draft;
  if (upload.state === "failed") return renderFailure(services, upload);
  if (upload.state === "sent") services.stored.requestRefresh();
  const isOffline = snapshot.offline || !navigator.onLine;
  return <p class="meta">{strings[isOffline ? (`${kind}Waits` as const) : (`${kind}Sending` as const)]}</p>;
}

function renderFailure(
  { context: { strings, snapshot }, outgoing, focus }: FileServices,
  { draft: { id, kind }, code = "" }: Upload,
) {
  const phone = snapshot.info?.emergency_phone;
  const errorKey = kind === "voice" && code === "unreadable_file" ? "unreadableVoice" : ERROR_KEYS[code];
  const [before, after] = strings.offCall.split("%");
  const call = phone && [
    before,
    <a href={phone.uri} dir="ltr">
      {phone.text}
    </a>,
    after,
  ];
  const withRefocus = (action: () => void) => () => {
    action();
    focus(".stage .scroll");
  };
  return (
    <div class="meta trouble" key="failure">
      <p role="alert">
        {strings[`${kind}Failed`]} {errorKey ? strings[errorKey] : (call ?? strings.off)}
      </p>
      <button type="button" class="link" onClick={withRefocus(() => outgoing.uploads.retry(id))}>
        {strings.retry}
      </button>
      <button type="button" class="link" onClick={withRefocus(() => outgoing.abandon(id))}>
        {strings.remove}
      </button>
    </div>
  );
}
