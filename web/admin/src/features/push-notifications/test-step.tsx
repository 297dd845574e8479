/** Sends a test push, reports how quickly it arrived, and asks whether the user heard it. */
import { useMutation, useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { platform } from "./platform.ts";
import { type PushPreference, updatePushPreference } from "./preference.ts";
import {
  type Device,
  type OwnRecipient,
  pushSettingsQuery,
  useAreTextsOff,
  useEditPushSettings,
} from "./queries.ts";
import { SetupStep, StepFooter } from "./setup-step.tsx";
import styles from "./setup-steps.module.css";
import { getTestStage, TEST_DELAY_S, type TestStage } from "./test-progress.ts";

const POLL_INTERVAL_MS = 1_000;
const DEFAULT_TEXT_DELAY_S = 60;

export function TestStep({
  device,
  recipient,
  preference,
}: {
  device: Device;
  recipient: OwnRecipient;
  preference: PushPreference | null;
}) {
  const { id } = useMe();
  const [isUnheard, setUnheard] = useState(false);
  const stage = useStage(device, preference?.test);
  const edit = useEditPushSettings();
  const areTextsOff = useAreTextsOff();

  const sendTest = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/me/push/test", { body: { in_s: TEST_DELAY_S } })),
    onSuccess: ({ due_at }) => {
      updatePushPreference(id, { test: { dueAt: due_at, askedAt: Date.now() } });
      setUnheard(false);
    },
  });

  const markHeard = () => {
    const done = () => updatePushPreference(id, { heard: true, test: undefined });
    // Don't overwrite a delay that the user already chose.
    if (preference?.heard || recipient.text_after_s > 0) {
      done();
    } else {
      edit.mutate({ text_after_s: DEFAULT_TEXT_DELAY_S }, { onSuccess: done });
    }
  };
  const markUnheard = () => {
    updatePushPreference(id, { heard: false, test: undefined });
    setUnheard(true);
  };

  const error = sendTest.error ?? edit.error;
  const errorNotice = error && <Notice kind="bad">{error.message}</Notice>;
  const testButtonProps = {
    busy: sendTest.isPending || stage.is === "waiting",
    onClick: () => sendTest.mutate(),
  };

  if (preference?.heard && stage.is === "none") {
    const action = (
      <Button variant="gray" {...testButtonProps}>
        Test again
      </Button>
    );
    return (
      <SetupStep title="Test complete" state="done" action={action}>
        {errorNotice}
      </SetupStep>
    );
  }

  const { title, body, button } = stageContent(stage, isUnheard, areTextsOff);
  return (
    <SetupStep title={title} state="open">
      {body}
      {errorNotice}
      <StepFooter>
        <Button
          variant="primary"
          {...(stage.is === "arrived" ? { busy: edit.isPending, onClick: markHeard } : testButtonProps)}
        >
          {button}
        </Button>
        {stage.is === "arrived" && <Button onClick={markUnheard}>No</Button>}
        {stage.is === "late" && (
          <Button variant="quiet" busy={edit.isPending} onClick={markHeard}>
            I heard it
          </Button>
        )}
      </StepFooter>
    </SetupStep>
  );
}

/** Uses the last response's time rather than the clock, because a locked phone stops polling. */
function useStage(device: Device, test: PushPreference["test"]): TestStage {
  const { dataUpdatedAt } = useQuery({
    ...pushSettingsQuery,
    refetchInterval: ({ state }) => {
      const { is } = getTestStage(test, device.shown_at, state.dataUpdatedAt);
      return is === "waiting" || is === "late" ? POLL_INTERVAL_MS : false;
    },
  });
  return getTestStage(test, device.shown_at, dataUpdatedAt);
}

function stageContent(
  stage: TestStage,
  isUnheard: boolean,
  areTextsOff: boolean,
): { title: string; body: ReactNode; button: string } {
  const isPhone = platform() !== "computer";
  if (stage.is === "arrived") {
    return {
      title: `Delivered in ${stage.seconds} seconds. Did you hear it?`,
      body: null,
      button: "Yes, I heard it",
    };
  }
  if (stage.is === "late") {
    return {
      title: "The test hasn't arrived",
      body: <Checklist checks={DELIVERY_CHECKS} />,
      button: "Test again",
    };
  }
  if (stage.is === "waiting") {
    return {
      title: isPhone ? "Lock your phone now" : "Sending test notification",
      body: <SampleNotification />,
      button: "Waiting…",
    };
  }
  if (isUnheard) {
    return {
      title: "Check your sound settings",
      body: (
        <>
          <Checklist checks={soundChecks()} />
          {isPhone && !areTextsOff && (
            <p className={styles.soft}>
              Push notifications are muted in silent mode. To let texts ring,{" "}
              <a href="#silent">save Deskbell's number</a>.
            </p>
          )}
        </>
      ),
      button: "Test again",
    };
  }
  return {
    title: "Test notification",
    body: (
      <>
        <p className={styles.soft}>
          Start the test{isPhone && ", then lock your phone"}. After five seconds, you should hear a sound and
          see this:
        </p>
        <SampleNotification />
      </>
    ),
    button: `Test this ${isPhone ? "phone" : "computer"} in ${TEST_DELAY_S} seconds`,
  };
}

const DELIVERY_CHECKS = [
  "Check your connection. Some office and hotel Wi-Fi blocks push notifications, so try another network.",
  "Turn push notifications off and back on above.",
  "Still nothing? Check Settings > Health to see if the server can send push notifications.",
];

function soundChecks(): string[] {
  const kind = platform();
  return [
    `Make sure your ${kind === "computer" ? "computer" : "phone"} isn't muted and the volume is up.`,
    `If ${kind === "iphone" ? "Focus or " : ""}Do Not Disturb is on, add Deskbell as an exception.`,
    ...(kind === "android" ? ["Set battery usage to “Unrestricted” for Deskbell and your browser."] : []),
  ];
}

function Checklist({ checks }: { checks: readonly string[] }) {
  return (
    <ol className={styles.list}>
      {checks.map((check) => (
        <li key={check}>{check}</li>
      ))}
    </ol>
  );
}

function SampleNotification() {
  return (
    <div className={styles.sample}>
      <span>
        <Icon name="logo" />
      </span>
      <b>Test notification</b>
      <small>now</small>
      <p>This is how you'll be notified of new chats.</p>
    </div>
  );
}
