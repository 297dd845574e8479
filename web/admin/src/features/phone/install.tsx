/** Platform-specific help for adding the admin panel to the home screen. */
import { useEffect, useState } from "react";
import { installing } from "../../app/install.ts";
import { CopyButton } from "../../ui/copy.tsx";
import { useAreTextsOff } from "./data.ts";
import type { Platform } from "./platform.ts";
import styles from "./steps.module.css";

export const phoneAddress = () => `${location.origin}/phone`;

export interface Install {
  /** Shows the browser's install prompt. Null if it isn't available. */
  ask: (() => void) | null;
  isAccepted: boolean;
}

export function useInstall(onRefused?: () => void): Install {
  const [offer, setOffer] = useState(installing.offer);
  const [isAccepted, setAccepted] = useState(false);
  useEffect(() => {
    const look = () => setOffer(installing.offer);
    look();
    addEventListener("beforeinstallprompt", look);
    return () => removeEventListener("beforeinstallprompt", look);
  }, []);
  const ask = async () => {
    installing.offer = undefined;
    const answer = await offer?.prompt().catch(() => undefined);
    setOffer(undefined);
    if (answer?.outcome === "accepted") setAccepted(true);
    else onRefused?.();
  };
  return { ask: offer ? () => void ask() : null, isAccepted };
}

export function InstallHelp({ platform, install }: { platform: Platform; install: Install }) {
  const areTextsOff = useAreTextsOff();
  switch (platform) {
    case "iphone":
      return <InSafari />;
    case "iphone-too-old":
      return <p>Push notifications require iOS 16.4 or later.{!areTextsOff && " You'll still get texts."}</p>;
    case "iphone-in-app":
    case "android-in-app":
      return (
        <>
          <p>Open this page in {platform === "iphone-in-app" ? "Safari" : "Chrome"} first.</p>
          <div>
            <CopyButton text={phoneAddress()} what="(setup page)" label="Copy link" />
          </div>
        </>
      );
    default:
      return install.ask ? null : (
        <p>
          Open the ⋮ menu and choose <b>Install</b> or <b>Add to Home screen</b>.
        </p>
      );
  }
}

function InSafari() {
  return (
    <ol className={styles.list}>
      <li>
        Tap <Sign path="M10 12.5v-10M7 5.5l3-3 3 3M7 8H4.5v9h11V8H13" /> <b>Share</b> in Safari. You may need
        to tap ••• first.
      </li>
      <li>
        Choose <Sign path="M3.5 3.5h13v13h-13zM10 7v6M7 10h6" /> <b>Add to Home Screen</b>. If you don't see
        it, open this page in Safari first.
      </li>
      <li>Open Deskbell from your home screen and log in again to turn on push notifications.</li>
    </ol>
  );
}

function Sign({ path }: { path: string }) {
  return (
    <svg className={styles.sign} viewBox="0 0 20 20" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}
