/** My notifications page: push setup, backup texts, and quiet hours. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useIsPhone } from "../../app/screen.ts";
import { buttonClass } from "../../ui/button.tsx";
import { useForm } from "../../ui/form.ts";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { Spinner } from "../../ui/spinner.tsx";
import { toast } from "../../ui/toast.tsx";
import { useOwnHours } from "../notifications/recipients/own-hours.tsx";
import { nightsOf } from "../notifications/settings/nights.ts";
import type { QuietHours } from "../notifications/types.ts";
import { QrCode } from "../profile/qr-code.tsx";
import { AwayQuestion, LeftAlone } from "./alone.tsx";
import { type Alerts, alertsQuery, useAreTextsOff, useEditAlerts } from "./data.ts";
import { Devices } from "./devices.tsx";
import { phoneAddress } from "./install.tsx";
import { Limits } from "./limits.tsx";
import { Obstacle } from "./obstacle.tsx";
import styles from "./page.module.css";
import { platform } from "./platform.ts";
import { Steps } from "./steps.tsx";

const TRY_AGAIN_MS = 3_000;

export function PhonePage() {
  const { data: alerts, error } = useQuery({
    ...alertsQuery,
    retry: false,
    refetchInterval: ({ state }) => (state.error || !state.data?.recipient?.verified ? TRY_AGAIN_MS : false),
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
      {alerts ? (
        <Settings key={alerts.recipient?.id} alerts={alerts} />
      ) : (
        !error && <Spinner label="Loading…" />
      )}
      <AwayQuestion />
    </main>
  );
}

function Settings({ alerts }: { alerts: Alerts }) {
  const { hours, isChanged, undo, save, form, errorOf, trouble } = useQuietHours(
    alerts.recipient?.quiet_hours ?? null,
  );
  const areTextsOff = useAreTextsOff();
  return (
    <form className={styles.whole} {...form}>
      <Obstacle alerts={alerts} />
      <div className="columns">
        <div>
          {alerts.public_key && platform() === "computer" && <Scan />}
          <Steps alerts={alerts} />
          {alerts.public_key && <Devices alerts={alerts} />}
          <LeftAlone hours={alerts.recipient ? hours : null} pressed={errorOf("hours") !== undefined} />
        </div>
        {!areTextsOff && <Limits number={alerts.company_number} />}
      </div>
      <SaveBar
        changed={isChanged ? ["Quiet hours"] : []}
        fault={errorOf("hours") && "Fix your quiet hours before saving."}
        saving={save.isPending}
        trouble={trouble && <Notice kind="bad">{trouble}</Notice>}
        onUndo={undo}
      />
    </form>
  );
}

function useQuietHours(stored: QuietHours | null) {
  const typed = useOwnHours(stored);
  const [isTouched, touch] = useState(false);
  const save = useEditAlerts();
  const shown = isTouched
    ? typed
    : { ...typed, faults: {}, value: stored, nights: stored && nightsOf(stored.weekly) };
  const set: typeof typed.set = (value, nights) => {
    typed.set(value, nights);
    touch(true);
    save.reset();
  };
  const onSuccess = () => {
    touch(false);
    toast({ title: "Saved" });
  };
  const form = useForm({ hours: shown.faults.time ?? shown.faults.days }, save.error, () => {
    if (isTouched) save.mutate({ quiet_hours: typed.value }, { onSuccess });
  });
  return { ...form, hours: { ...shown, set }, isChanged: isTouched, undo: () => touch(false), save };
}

function Scan() {
  const promise = useAreTextsOff() ? "" : " You can then get push notifications for customer messages.";
  return (
    <Section
      title="Phone setup"
      anchor="scan"
      text={`Scan this code with your phone and follow the steps to add Deskbell to your home screen.${promise}`}
    >
      {/^(localhost|127\.|\[::1\])/.test(location.hostname) && (
        <Notice kind="warning">
          This URL only works on this computer. Open the admin panel at its public URL first.
        </Notice>
      )}
      <QrCode text={phoneAddress()} label={`QR code for ${phoneAddress()}`} className={styles.qr} />
    </Section>
  );
}
