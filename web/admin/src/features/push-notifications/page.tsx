/** My notifications page: push setup, backup texts, and quiet hours. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useIsPhone } from "../../app/breakpoints.ts";
import { buttonClass } from "../../ui/button.tsx";
import { useForm } from "../../ui/form.ts";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { toast } from "../../ui/toast.tsx";
import { useRecipientQuietHours } from "../notifications/recipients/quiet-hours-field.tsx";
import { scheduleFromWeekly } from "../notifications/settings/quiet-schedule.ts";
import type { QuietHours } from "../notifications/types.ts";
import { QrCode } from "../profile/qr-code.tsx";
import { DeviceList } from "./device-list.tsx";
import { setupPageUrl } from "./install-help.tsx";
import { AwayDialog, MyQuietHours } from "./my-quiet-hours.tsx";
import styles from "./page.module.css";
import { platform } from "./platform.ts";
import { PushWarning } from "./push-warning.tsx";
import { type PushSettings, pushSettingsQuery, useAreTextsOff, useEditPushSettings } from "./queries.ts";
import { SetupSteps } from "./setup-steps.tsx";
import { SilentModeHelp } from "./silent-mode-help.tsx";

const POLL_INTERVAL_MS = 3_000;

export function MyNotificationsPage() {
  const { data: pushSettings, error } = useQuery({
    ...pushSettingsQuery,
    retry: false,
    refetchInterval: ({ state }) =>
      state.error || !state.data?.recipient?.verified ? POLL_INTERVAL_MS : false,
  });

  const back = useIsPhone() && (
    <Link to="/inbox" className={buttonClass("icon")} aria-label="Back to all chats">
      <Icon name="back" />
    </Link>
  );

  return (
    <main className="page">
      <PageHeader title="My notifications" back={back} />
      {error && <Notice kind="bad">{error.message}</Notice>}
      {pushSettings ? (
        <Settings key={pushSettings.recipient?.id} pushSettings={pushSettings} />
      ) : (
        !error && <Spinner label="Loading…" />
      )}
      <AwayDialog />
    </main>
  );
}

function Settings({ pushSettings }: { pushSettings: PushSettings }) {
  const { hours, isChanged, undo, save, form, errorOf, formError } = useQuietHours(
    pushSettings.recipient?.quiet_hours ?? null,
  );
  const areTextsOff = useAreTextsOff();

  return (
    <form className="fill" {...form}>
      <PushWarning pushSettings={pushSettings} />
      <div className="columns">
        <div>
          {pushSettings.public_key && platform() === "computer" && <SetupQrCode />}
          <SetupSteps pushSettings={pushSettings} />
          {pushSettings.public_key && <DeviceList pushSettings={pushSettings} />}
          <MyQuietHours
            hours={pushSettings.recipient ? hours : null}
            submitted={errorOf("hours") !== undefined}
          />
        </div>
        {!areTextsOff && <SilentModeHelp number={pushSettings.company_number} />}
      </div>
      <SaveBar
        changed={isChanged ? ["Quiet hours"] : []}
        validationError={errorOf("hours") && "Fix your quiet hours before saving."}
        saving={save.isPending}
        saveError={formError && <Notice kind="bad">{formError}</Notice>}
        onDiscard={undo}
      />
    </form>
  );
}

function useQuietHours(stored: QuietHours | null) {
  const draft = useRecipientQuietHours(stored);
  const [isTouched, setTouched] = useState(false);
  const save = useEditPushSettings();

  const shown = isTouched
    ? draft
    : { ...draft, errors: {}, value: stored, schedule: stored && scheduleFromWeekly(stored.weekly) };
  const set: typeof draft.set = (value, schedule) => {
    draft.set(value, schedule);
    setTouched(true);
    save.reset();
  };

  const onSuccess = () => {
    setTouched(false);
    toast({ title: "Saved" });
  };
  const form = useForm({ hours: shown.errors.time ?? shown.errors.days }, save.error, () => {
    if (isTouched) {
      save.mutate({ quiet_hours: draft.value }, { onSuccess });
    }
  });

  return { ...form, hours: { ...shown, set }, isChanged: isTouched, undo: () => setTouched(false), save };
}

function SetupQrCode() {
  const benefit = useAreTextsOff() ? "" : " You can then get push notifications for customer messages.";
  return (
    <Section
      title="Phone setup"
      anchor="scan"
      text={`Scan this code with your phone and follow the steps to add Deskbell to your home screen.${benefit}`}
    >
      {/^(localhost|127\.|\[::1\])/.test(location.hostname) && (
        <Notice kind="warning">
          This URL only works on this computer. Open the admin panel at its public URL first.
        </Notice>
      )}
      <QrCode text={setupPageUrl()} label={`QR code for ${setupPageUrl()}`} className={styles.qr} />
    </Section>
  );
}
