/** From the browser to a phone that rings. One step is open at a time. */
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
        <ol className={styles.steps} aria-label="Steps">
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
            <Step title="Test alarm" standing="ahead" />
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

/** The button of a step goes when the step is done, and the focus with it. */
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
  if (standing === "done") return <Step title="On your home screen" standing="done" />;
  const isOpen = standing === "open";
  const beside = !isOpen && install.ask && (
    <Button look="quiet" onClick={install.ask}>
      Install
    </Button>
  );
  return (
    <Step title="Put Deskbell on your home screen" standing={standing} beside={beside}>
      {isOpen && !areTextsOff && platform() !== "iphone-too-old" && (
        <p className={styles.soft}>Then it rings when a customer writes, even when it is closed.</p>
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
              Go on without installing
            </Button>
          ) : (
            !areTextsOff &&
            platform() !== "iphone-too-old" && (
              <p className={styles.soft}>Until then you keep getting texts.</p>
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
    onError: (error) => toastError("Alerts were not switched off", error),
  });
  if (standing === "ahead") return <Step title="Alerts" standing="ahead" />;
  const beside = here === "on" && !on.isPending && (
    <Button look="grey" busy={off.isPending} onClick={() => off.mutate()}>
      {standing === "done" ? "Switch off" : "No alerts here"}
    </Button>
  );
  if (standing === "done") {
    const words = isSilent ? "Alerts do not ring" : "Alerts are on";
    const title = alerts.public_key || areTextsOff ? words : "Alerts are on while Deskbell is open";
    return <Step title={title} standing="done" beside={beside} />;
  }
  return (
    <Step title="Alerts" standing="open" beside={beside}>
      <p className={styles.soft}>{alertWords(on.isPending ? "off" : here, areTextsOff)}</p>
      {on.error && <Notice kind="bad">{on.error.message}</Notice>}
      {here !== "blocked" && here !== "missing" && (
        <Foot>
          <Button look="primary" busy={on.isPending} onClick={() => on.mutate(switchOn(id))}>
            Switch on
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
      ? "This browser has no alerts. Use Chrome, Safari, Firefox or Edge."
      : "Alerts need an address that begins with https. Ask whoever runs the server.";
  if (areTextsOff && here !== "blocked") return "You can set them up now, for when texts are on again.";
  if (here === "on")
    return "Now they come only while Deskbell is open. Switch on to get them when it is closed too.";
  if (here !== "blocked")
    return kind === "computer"
      ? "This computer can ring too, as long as the browser runs. Choose “Allow” when it asks."
      : "Your phone asks whether Deskbell may send notifications. Choose “Allow”.";
  if (kind === "iphone") return "Blocked. Allow them in Settings → Notifications → Deskbell.";
  return kind === "android" && isInstalled()
    ? "Blocked. Hold Deskbell's icon, then allow them in App info → Notifications."
    : "Blocked. Press the icon beside the address and allow notifications.";
}
