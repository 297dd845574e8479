/**
 * Dismissible card above the chat list on phones. Prompts the user to install the app, then to set up push
 * notifications. A delivery failure warning stays until it's fixed.
 */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Kept } from "../../app/kept.ts";
import { useMe } from "../../app/session.ts";
import { Button, buttonClass, IconButton } from "../../ui/button.tsx";
import styles from "./card.module.css";
import { alertsQuery, thisDevice, useAreTextsOff } from "./data.ts";
import { useHere } from "./here.ts";
import { InstallHelp, useInstall } from "./install.tsx";
import { isInstalled, platform } from "./platform.ts";

const MONTH_MS = 30 * 86_400_000;
const FOR_GOOD = Number.MAX_SAFE_INTEGER;

/** Tracked separately for the browser and the installed app. */
const closed = new Kept<number>("deskbell:app-card:", (value) => (typeof value === "number" ? value : null));

export default function AppCard() {
  const place = isInstalled() ? "app" : "browser";
  const [isClosed, setClosed] = useState(() => (closed.all().get(place) ?? 0) > Date.now());
  const close = (until: number) => {
    closed.keep(place, until);
    setClosed(true);
    document.getElementById("content")?.focus();
  };
  const install = useInstall(() => close(Date.now() + MONTH_MS));
  const { here, wish } = useHere(useMe().id);
  const areTextsOff = useAreTextsOff();
  const isWanted =
    !isClosed && !areTextsOff && platform() !== "computer" && (here !== "off" || wish?.wasLost === true);
  const { data: alerts } = useQuery({ ...alertsQuery, enabled: isWanted || wish?.on === true });
  if (alerts?.public_key && thisDevice(alerts)?.failing_since && platform() !== "computer")
    return <Refused />;
  if (!isWanted || !alerts?.public_key || thisDevice(alerts)) return null;
  const isTooOld = platform() === "iphone-too-old";
  const isApp = !isTooOld && (place === "app" || install.isAccepted);
  return (
    <section className={styles.card} aria-label="Deskbell app">
      <div className={styles.words}>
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
        {!isApp && install.ask && <Button onClick={install.ask}>Install</Button>}
      </div>
      <IconButton icon="close" label="Don't show again" onClick={() => close(FOR_GOOD)} />
    </section>
  );
}

function Refused() {
  return (
    <section className={styles.card} aria-label="Deskbell app">
      <div className={styles.words}>
        <b>Push notifications aren't reaching this phone.</b>
        <Link to="/phone" className={buttonClass("plain")}>
          Troubleshoot
        </Link>
      </div>
    </section>
  );
}
