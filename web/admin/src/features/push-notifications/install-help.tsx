/** Platform-specific help for adding the admin panel to the home screen. */

import { useEffect, useState } from "react";
import { installPrompt } from "../../app/install-prompt.ts";
import { CopyButton } from "../../ui/clipboard.tsx";
import type { Platform } from "./platform.ts";
import { useGetsTexts } from "./queries.ts";
import styles from "./setup-steps.module.css";

export const setupPageUrl = () => `${location.origin}/phone`;

export interface InstallPrompt {
  /** Shows the browser's install prompt. Null if it isn't available. */
  showPrompt: (() => void) | null;
  isAccepted: boolean;
}

export function useInstallPrompt(onDismissed?: () => void): InstallPrompt {
  const [offer, setOffer] = useState(installPrompt.event);
  const [isAccepted, setAccepted] = useState(false);

  useEffect(() => {
    const syncOffer = () => setOffer(installPrompt.event);
    syncOffer();
    addEventListener("beforeinstallprompt", syncOffer);
    return () => removeEventListener("beforeinstallprompt", syncOffer);
  }, []);

  const showPrompt = async () => {
    installPrompt.event = undefined;
    const result = await offer?.prompt().catch(() => undefined);
    setOffer(undefined);
    if (result?.outcome === "accepted") {
      setAccepted(true);
    } else {
      onDismissed?.();
    }
  };

  return { showPrompt: offer ? () => void showPrompt() : null, isAccepted };
}

export function InstallHelp({ platform, install }: { platform: Platform; install: InstallPrompt }) {
  const getsTexts = useGetsTexts();
  switch (platform) {
    case "iphone":
      return <SafariSteps />;
    case "iphone-too-old":
      return <p>Push notifications require iOS 16.4 or later.{getsTexts && " You'll still get texts."}</p>;
    case "iphone-in-app":
    case "android-in-app":
      return (
        <>
          <p>Open this page in {platform === "iphone-in-app" ? "Safari" : "Chrome"} first.</p>
          <div>
            <CopyButton text={setupPageUrl()} subject="(setup page)" label="Copy link" />
          </div>
        </>
      );
    default:
      return install.showPrompt ? null : (
        <p>
          Open the ⋮ menu and choose <b>Install</b> or <b>Add to Home screen</b>.
        </p>
      );
  }
}

function SafariSteps() {
  return (
    <ol className={styles.list}>
      <li>
        Tap <IosIcon path="M10 12.5v-10M7 5.5l3-3 3 3M7 8H4.5v9h11V8H13" /> <b>Share</b> in Safari. You may
        need to tap ••• first.
      </li>
      <li>
        Choose <IosIcon path="M3.5 3.5h13v13h-13zM10 7v6M7 10h6" /> <b>Add to Home Screen</b>. If you don't
        see it, open this page in Safari first.
      </li>
      <li>Open Deskbell from your home screen and log in again to turn on push notifications.</li>
    </ol>
  );
}

function IosIcon({ path }: { path: string }) {
  return (
    <svg className={styles.icon} viewBox="0 0 20 20" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}
