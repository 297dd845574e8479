/**
 * Dismissible card above the chat list on phones. Prompts the user to install the app, then to set up push
 * notifications. A delivery failure warning stays until it's fixed.
 */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { LocalStore } from "../../app/local-store.ts";
import { useMe } from "../../app/session.ts";
import { Button, buttonClass, IconButton } from "../../ui/button.tsx";
import styles from "./install-app-card.module.css";
import { InstallHelp, useInstallPrompt } from "./install-help.tsx";
import { isInstalled, platform } from "./platform.ts";
import { usePushStatus } from "./preference.ts";
import { currentDevice, pushSettingsQuery, useAreTextsOff } from "./queries.ts";

const MONTH_MS = 30 * 86_400_000;
const FOREVER = Number.MAX_SAFE_INTEGER;

/** Tracked separately for the browser and the installed app. */
const dismissedUntil = new LocalStore<number>("deskbell:app-card:", (value) =>
  typeof value === "number" ? value : null,
);

export default function InstallAppCard() {
  const displayMode = isInstalled() ? "app" : "browser";
  const [isDismissed, setDismissed] = useState(
    () => (dismissedUntil.all().get(displayMode) ?? 0) > Date.now(),
  );

  const dismiss = (until: number) => {
    dismissedUntil.set(displayMode, until);
    setDismissed(true);
    document.getElementById("content")?.focus();
  };
  const install = useInstallPrompt(() => dismiss(Date.now() + MONTH_MS));

  const { status, preference } = usePushStatus(useMe().id);
  const areTextsOff = useAreTextsOff();
  const shouldShow =
    !isDismissed &&
    !areTextsOff &&
    platform() !== "computer" &&
    (status !== "off" || preference?.wasLost === true);
  const { data: pushSettings } = useQuery({
    ...pushSettingsQuery,
    enabled: shouldShow || preference?.on === true,
  });

  if (pushSettings?.public_key && currentDevice(pushSettings)?.failing_since && platform() !== "computer") {
    return <PushFailingCard />;
  }
  if (!shouldShow || !pushSettings?.public_key || currentDevice(pushSettings)) {
    return null;
  }

  const isTooOld = platform() === "iphone-too-old";
  const isApp = !isTooOld && (displayMode === "app" || install.isAccepted);
  return (
    <section className={styles.card} aria-label="Deskbell app">
      <div className={styles.text}>
        {!isTooOld && (
          <b>
            {isApp
              ? "Get notified of new messages on this phone."
              : "Install Deskbell to get push notifications."}
          </b>
        )}
        {isApp ? (
          <Link to="/phone" className={buttonClass("plain")}>
            Set up notifications
          </Link>
        ) : (
          <InstallHelp platform={platform()} install={install} />
        )}
        {!isApp && install.showPrompt && <Button onClick={install.showPrompt}>Install</Button>}
      </div>
      <IconButton icon="close" label="Don't show again" onClick={() => dismiss(FOREVER)} />
    </section>
  );
}

function PushFailingCard() {
  return (
    <section className={styles.card} aria-label="Deskbell app">
      <div className={styles.text}>
        <b>Push notifications aren't reaching this phone.</b>
        <Link to="/phone" className={buttonClass("plain")}>
          Troubleshoot
        </Link>
      </div>
    </section>
  );
}
