/** The push notification setup flow. One step is open at a time. */

import { useMutation } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toastError } from "../../ui/toast.tsx";
import { isFocusLost } from "../inbox/is-focus-lost.ts";
import { BackupTextStep } from "./backup-text-step.tsx";
import { InstallHelp, type InstallPrompt, useInstallPrompt } from "./install-help.tsx";
import { isInstalled, platform } from "./platform.ts";
import { type PushStatus, usePushStatus } from "./preference.ts";
import {
  currentDevice,
  type PushSettings,
  useAreTextsOff,
  useGetsTexts,
  useIsPushSuppressed,
} from "./queries.ts";
import { FooterContext, SetupStep, StepFooter, type StepState } from "./setup-step.tsx";
import styles from "./setup-steps.module.css";
import { disablePush, enablePush } from "./subscription.ts";
import { TestStep } from "./test-step.tsx";

export function SetupSteps({ pushSettings }: { pushSettings: PushSettings }) {
  const { status, preference } = usePushStatus(useMe().id);
  const install = useInstallPrompt();
  const areTextsOff = useAreTextsOff();
  const [isSkipped, skip] = useState(false);
  const [footer, setFooter] = useState<HTMLElement | null>(null);

  const { recipient, public_key } = pushSettings;
  const isComputer = platform() === "computer";
  const isOnHomeScreen = platform() !== "iphone-too-old" && (isInstalled() || install.isAccepted);
  const device = status === "on" ? currentDevice(pushSettings) : undefined;
  const isPastInstall = isComputer || isOnHomeScreen || isSkipped || device !== undefined;
  const isOn = status === "on" && (device !== undefined || !public_key);
  const container = useRestoreFocus([isPastInstall, isOn, preference?.heard].join());

  return (
    <div ref={container} id="alerts" className={styles.container} tabIndex={-1}>
      <FooterContext value={footer}>
        <ol className={`plain-list ${styles.steps}`} aria-label="Setup steps">
          {!isComputer && (
            <InstallStep
              state={installState(isOnHomeScreen, isPastInstall)}
              install={install}
              skip={() => skip(true)}
            />
          )}
          <EnableStep state={enableState(isPastInstall, isOn)} pushSettings={pushSettings} status={status} />
          {public_key && recipient?.verified && device ? (
            <TestStep device={device} recipient={recipient} preference={preference} />
          ) : (
            <SetupStep title="Test notification" state="ahead" />
          )}
          {public_key && !areTextsOff && (
            <BackupTextStep
              recipient={recipient}
              isHeard={preference?.heard === true}
              isTesting={device !== undefined}
            />
          )}
        </ol>
      </FooterContext>
      <div ref={setFooter} className={`buttons ${styles.foot}`} />
    </div>
  );
}

function installState(isOnHomeScreen: boolean, isPastInstall: boolean): StepState {
  if (isOnHomeScreen) {
    return "done";
  }
  return isPastInstall ? "ahead" : "open";
}

function enableState(isPastInstall: boolean, isOn: boolean): StepState {
  if (!isPastInstall) {
    return "ahead";
  }
  return isOn ? "done" : "open";
}

/** Completing a step unmounts its focused button. */
function useRestoreFocus(progress: string) {
  const container = useRef<HTMLDivElement>(null);
  const previous = useRef(progress);
  useEffect(() => {
    if (progress !== previous.current && isFocusLost()) {
      container.current?.focus({ preventScroll: true });
    }
    previous.current = progress;
  }, [progress]);
  return container;
}

function InstallStep({
  state,
  install,
  skip,
}: {
  state: StepState;
  install: InstallPrompt;
  skip: () => void;
}) {
  const areTextsOff = useAreTextsOff();
  const getsTexts = useGetsTexts();

  if (state === "done") {
    return <SetupStep title="Added to your home screen" state="done" />;
  }

  const isOpen = state === "open";
  const action = !isOpen && install.showPrompt && (
    <Button variant="quiet" onClick={install.showPrompt}>
      Install
    </Button>
  );

  return (
    <SetupStep title="Add Deskbell to your home screen" state={state} action={action}>
      {isOpen && !areTextsOff && platform() !== "iphone-too-old" && (
        <p className={styles.soft}>Get notified of customer messages, even when the app is closed.</p>
      )}
      <InstallHelp platform={platform()} install={install} />
      {isOpen && (
        <StepFooter>
          {install.showPrompt && (
            <Button variant="primary" onClick={install.showPrompt}>
              Install
            </Button>
          )}
          {platform() === "android" ? (
            <Button variant="quiet" onClick={skip}>
              Continue without installing
            </Button>
          ) : (
            getsTexts &&
            platform() !== "iphone-too-old" && (
              <p className={styles.soft}>You'll still get texts in the meantime.</p>
            )
          )}
        </StepFooter>
      )}
    </SetupStep>
  );
}

function EnableStep({
  state,
  pushSettings,
  status,
}: {
  state: StepState;
  pushSettings: PushSettings;
  status: PushStatus;
}) {
  const { id } = useMe();
  const areTextsOff = useAreTextsOff();
  const isSilent = useIsPushSuppressed(pushSettings) || Boolean(currentDevice(pushSettings)?.failing_since);

  const enable = useMutation({ mutationFn: (request: Promise<void>) => request });
  const disable = useMutation({
    mutationFn: () => disablePush(id, currentDevice(pushSettings)),
    onSuccess: () => enable.reset(),
    onError: (error) => toastError("Couldn't turn off push notifications", error),
  });

  if (state === "ahead") {
    return <SetupStep title="Push notifications" state="ahead" />;
  }

  const action = status === "on" && !enable.isPending && (
    <Button variant="gray" busy={disable.isPending} onClick={() => disable.mutate()}>
      {state === "done" ? "Turn off" : "Don't notify me here"}
    </Button>
  );
  if (state === "done") {
    const label = isSilent ? "Push notifications aren't active" : "Push notifications are on";
    const title =
      pushSettings.public_key || areTextsOff ? label : "Notifications are on while Deskbell is open";
    return <SetupStep title={title} state="done" action={action} />;
  }

  return (
    <SetupStep title="Push notifications" state="open" action={action}>
      <p className={styles.soft}>{permissionHint(enable.isPending ? "off" : status, areTextsOff)}</p>
      {enable.error && <Notice kind="bad">{enable.error.message}</Notice>}
      {status !== "blocked" && status !== "missing" && (
        <StepFooter>
          <Button variant="primary" busy={enable.isPending} onClick={() => enable.mutate(enablePush(id))}>
            Turn on
          </Button>
        </StepFooter>
      )}
    </SetupStep>
  );
}

function permissionHint(status: PushStatus, areTextsOff: boolean): string {
  const kind = platform();
  if (status === "missing") {
    return isSecureContext
      ? "This browser doesn't support push notifications. Use Chrome, Safari, Firefox, or Edge."
      : "Push notifications require HTTPS. Open the admin panel at its https:// address.";
  }

  if (areTextsOff && status !== "blocked") {
    return "Set up this device now so it's ready when notifications are back on.";
  }
  if (status === "on") {
    return "You're only notified while Deskbell is open. Turn on push notifications to get them when it's closed, too.";
  }
  if (status !== "blocked") {
    return kind === "computer"
      ? "Get notified on this computer while your browser is running. Choose “Allow” when prompted."
      : "Tap “Allow” when your phone asks for permission to send notifications.";
  }

  if (kind === "iphone") {
    return "Notifications are blocked. Allow them in your iPhone's Settings > Notifications > Deskbell.";
  }
  return kind === "android" && isInstalled()
    ? "Notifications are blocked. Touch and hold the Deskbell icon, then allow them in App info > Notifications."
    : "Notifications are blocked. Select the icon in the address bar to allow them.";
}
