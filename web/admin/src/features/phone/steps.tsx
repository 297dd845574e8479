/** The push notification setup flow. One step is open at a time. */
import { useMutation } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toastError } from "../../ui/toast.tsx";
import { isFocusLost } from "../inbox/focus.ts";
import { type Alerts, thisDevice, useAreTextsOff, useIsSilent } from "./data.ts";
import { switchOff, switchOn } from "./device.ts";
import { type Here, useHere } from "./here.ts";
import { type Install, InstallHelp, useInstall } from "./install.tsx";
import { isInstalled, platform } from "./platform.ts";
import { Foot, FootPlace, type Standing, Step } from "./step.tsx";
import styles from "./steps.module.css";
import { TestAlarm } from "./test-alarm.tsx";
import { TextAfter } from "./text-after.tsx";

export function Steps({ alerts }: { alerts: Alerts }) {
  const { here, wish } = useHere(useMe().id);
  const install = useInstall();
  const areTextsOff = useAreTextsOff();
  const [isSkipped, skip] = useState(false);
  const [foot, setFoot] = useState<HTMLElement | null>(null);
  const { recipient, public_key } = alerts;
  const isComputer = platform() === "computer";
  const isHome = platform() !== "iphone-too-old" && (isInstalled() || install.isAccepted);
  const device = here === "on" ? thisDevice(alerts) : undefined;
  const isPast = isComputer || isHome || isSkipped || device !== undefined;
  const isOn = here === "on" && (device !== undefined || !public_key);
  const whole = useFocusKept([isPast, isOn, wish?.heard].join());
  return (
    <div ref={whole} id="alerts" className={styles.whole} tabIndex={-1}>
      <FootPlace value={foot}>
        <ol className={styles.steps} aria-label="Setup steps">
          {!isComputer && (
            <HomeScreen
              standing={isHome ? "done" : isPast ? "ahead" : "open"}
              install={install}
              skip={() => skip(true)}
            />
          )}
          <Switching standing={!isPast ? "ahead" : isOn ? "done" : "open"} alerts={alerts} here={here} />
          {public_key && recipient?.verified && device ? (
            <TestAlarm device={device} own={recipient} wish={wish} />
          ) : (
            <Step title="Test notification" standing="ahead" />
          )}
          {public_key && !areTextsOff && (
            <TextAfter own={recipient} isHeard={wish?.heard === true} isTested={device !== undefined} />
          )}
        </ol>
      </FootPlace>
      <div ref={setFoot} className={styles.foot} />
    </div>
  );
}

/** Completing a step unmounts its focused button. */
function useFocusKept(progress: string) {
  const whole = useRef<HTMLDivElement>(null);
  const before = useRef(progress);
  useEffect(() => {
    if (progress !== before.current && isFocusLost()) whole.current?.focus({ preventScroll: true });
    before.current = progress;
  }, [progress]);
  return whole;
}

function HomeScreen({ standing, install, skip }: { standing: Standing; install: Install; skip: () => void }) {
  const areTextsOff = useAreTextsOff();
  if (standing === "done") return <Step title="Added to your home screen" standing="done" />;
  const isOpen = standing === "open";
  const beside = !isOpen && install.ask && (
    <Button look="quiet" onClick={install.ask}>
      Install
    </Button>
  );
  return (
    <Step title="Add Deskbell to your home screen" standing={standing} beside={beside}>
      {isOpen && !areTextsOff && platform() !== "iphone-too-old" && (
        <p className={styles.soft}>Get notified of customer messages, even when the app is closed.</p>
      )}
      <InstallHelp platform={platform()} install={install} />
      {isOpen && (
        <Foot>
          {install.ask && (
            <Button look="primary" onClick={install.ask}>
              Install
            </Button>
          )}
          {platform() === "android" ? (
            <Button look="quiet" onClick={skip}>
              Continue without installing
            </Button>
          ) : (
            !areTextsOff &&
            platform() !== "iphone-too-old" && (
              <p className={styles.soft}>You'll still get texts in the meantime.</p>
            )
          )}
        </Foot>
      )}
    </Step>
  );
}

function Switching({ standing, alerts, here }: { standing: Standing; alerts: Alerts; here: Here }) {
  const { id } = useMe();
  const areTextsOff = useAreTextsOff();
  const isSilent = useIsSilent(alerts) || Boolean(thisDevice(alerts)?.failing_since);
  const on = useMutation({ mutationFn: (asking: Promise<void>) => asking });
  const off = useMutation({
    mutationFn: () => switchOff(id, thisDevice(alerts)),
    onSuccess: () => on.reset(),
    onError: (error) => toastError("Couldn't turn off push notifications", error),
  });
  if (standing === "ahead") return <Step title="Push notifications" standing="ahead" />;
  const beside = here === "on" && !on.isPending && (
    <Button look="grey" busy={off.isPending} onClick={() => off.mutate()}>
      {standing === "done" ? "Turn off" : "Don't notify me here"}
    </Button>
  );
  if (standing === "done") {
    const words = isSilent ? "Push notifications aren't active" : "Push notifications are on";
    const title = alerts.public_key || areTextsOff ? words : "Notifications are on while Deskbell is open";
    return <Step title={title} standing="done" beside={beside} />;
  }
  return (
    <Step title="Push notifications" standing="open" beside={beside}>
      <p className={styles.soft}>{alertWords(on.isPending ? "off" : here, areTextsOff)}</p>
      {on.error && <Notice kind="bad">{on.error.message}</Notice>}
      {here !== "blocked" && here !== "missing" && (
        <Foot>
          <Button look="primary" busy={on.isPending} onClick={() => on.mutate(switchOn(id))}>
            Turn on
          </Button>
        </Foot>
      )}
    </Step>
  );
}

function alertWords(here: Here, areTextsOff: boolean): string {
  const kind = platform();
  if (here === "missing")
    return isSecureContext
      ? "This browser doesn't support push notifications. Use Chrome, Safari, Firefox, or Edge."
      : "Push notifications require HTTPS. Contact your server administrator.";
  if (areTextsOff && here !== "blocked")
    return "Set up this device now so it's ready when notifications are back on.";
  if (here === "on")
    return "You're only notified while Deskbell is open. Turn on push notifications to get them when it's closed, too.";
  if (here !== "blocked")
    return kind === "computer"
      ? "Get notified on this computer while your browser is running. Choose “Allow” when prompted."
      : "Tap “Allow” when your phone asks for permission to send notifications.";
  if (kind === "iphone")
    return "Notifications are blocked. Allow them in your iPhone's Settings > Notifications > Deskbell.";
  return kind === "android" && isInstalled()
    ? "Notifications are blocked. Touch and hold the Deskbell icon, then allow them in App info > Notifications."
    : "Notifications are blocked. Select the icon in the address bar to allow them.";
}
