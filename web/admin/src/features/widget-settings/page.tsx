/** The Chat widget page: installation, appearance, and allowed websites. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { Outlet } from "@tanstack/react-router";
import { type FormEvent, useState } from "react";
import { MoreOnPhones } from "../../app/more-on-phones.tsx";
import { InsideMain } from "../../app/route-fallbacks.tsx";
import { useMe } from "../../app/session.ts";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { type Tab, Tabs } from "../../ui/tabs.tsx";
import { CustomButtonHelp } from "./custom-button-help.tsx";
import { useDraft } from "./draft.ts";
import { firstFieldError, validateSettings, widgetModel } from "./form-fields.ts";
import { HiddenPages } from "./hidden-pages.tsx";
import { InstallStatus, InstallSummary } from "./install-status.tsx";
import { InstallSteps } from "./install-steps.tsx";
import { OriginsEditor } from "./origins-editor.tsx";
import { WidgetPreview } from "./preview.tsx";
import { siteQuery } from "./queries.ts";
import { AppearanceSection, AttachmentsSection, PreChatSection, withWidget } from "./sections.tsx";
import { ChatLinkSection } from "./standalone-chat-link.tsx";

const TABS: readonly Tab[] = [
  ["/widget", "Setup"],
  ["/widget/ratings", "Ratings and transcripts"],
];

export function WidgetPage() {
  const { data: site } = useSuspenseQuery(siteQuery);
  const isAdmin = useMe().role === "admin";
  return (
    <main className="page">
      <PageHeader
        title="Chat widget"
        text={<InstallSummary site={site} />}
        actions={!isAdmin && <small>Only administrators can edit these settings.</small>}
      />
      {isAdmin && <Tabs tabs={TABS} />}
      <InsideMain value>
        <Outlet />
      </InsideMain>
    </main>
  );
}

export function SetupTab() {
  const { data: site } = useSuspenseQuery(siteQuery);
  const readOnly = useMe().role !== "admin";
  const { draft, set, changed, discard, save, allow, isSaving, error, fieldErrors, dialog } = useDraft(site);
  const [newOrigin, setNewOrigin] = useState("");
  const unsaved = newOrigin.trim() ? [...new Set([...changed, widgetModel.labels.allowed_origins])] : changed;
  const errors = { ...fieldErrors, ...validateSettings(draft) };
  const firstError = firstFieldError(errors);

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    const form = event.currentTarget;
    if (firstFieldError(validateSettings(draft))) {
      focusFirstInvalid(form);
    } else if (changed.length > 0) {
      save({ onError: () => focusFirstInvalid(form) });
    }
  };

  return (
    <form className="fill" onSubmit={submit} noValidate>
      <Section title="Installation" anchor="install">
        <InstallStatus site={site} allow={allow} />
        <InstallSteps />
        <CustomButtonHelp />
      </Section>

      <MoreOnPhones
        title="Appearance, websites, and QR code"
        anchors={["look", "beginning", "files", "hidden-pages", "websites", "link"]}
        forceOpen={Boolean(firstError || newOrigin)}
      >
        <div className="columns">
          <fieldset disabled={readOnly} aria-label="Widget design">
            <AppearanceSection draft={draft} errors={errors} onChange={set} />
          </fieldset>
          <WidgetPreview site={draft} />
          <div>
            <fieldset disabled={readOnly} aria-label="Widget behavior">
              <PreChatSection draft={draft} onChange={set} disabled={readOnly} />
              <AttachmentsSection draft={draft} onChange={set} disabled={readOnly} />
            </fieldset>
            <fieldset disabled={readOnly} aria-label="Widget visibility">
              <HiddenPages
                pages={draft.widget.hidden_on ?? []}
                errors={errors}
                onChange={(hidden_on) => set(withWidget(draft, { hidden_on }))}
              />
              <OriginsEditor
                origins={draft.allowed_origins}
                errors={errors}
                onChange={(allowed_origins) => set({ ...draft, allowed_origins })}
                input={newOrigin}
                onInput={setNewOrigin}
              />
            </fieldset>
          </div>
          <ChatLinkSection />
        </div>
      </MoreOnPhones>
      <SaveBar
        changed={unsaved}
        validationError={firstError}
        saving={isSaving}
        onDiscard={() => {
          discard();
          setNewOrigin("");
        }}
        saveError={error && !firstError && <Notice kind="bad">{error.message}</Notice>}
      />
      {dialog}
    </form>
  );
}
