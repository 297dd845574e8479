/** Sends a test push, reports how quickly it arrived, and asks whether the user heard it. */
import { useMutation, useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { api, the } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { alertsQuery, type Device, type Own, useAreTextsOff, useEditAlerts } from "./data.ts";
import { amendWish, type Wish } from "./here.ts";
import { platform } from "./platform.ts";
import { Foot, Step } from "./step.tsx";
import styles from "./steps.module.css";
import { IN_S, type Stage, stageOf } from "./test-stage.ts";

const LOOK_EVERY_MS = 1_000;
const TEXT_AFTER_S = 60;

export function TestAlarm({ device, own, wish }: { device: Device; own: Own; wish: Wish | null }) {
  const { id } = useMe();
  const [isUnheard, setUnheard] = useState(false);
  const stage = useStage(device, wish?.test);
  const edit = useEditAlerts();
  const areTextsOff = useAreTextsOff();
  const ring = useMutation({
    mutationFn: () => the(api.POST("/api/v1/me/alerts/test", { body: { in_s: IN_S } })),
    onSuccess: ({ due_at }) => {
      amendWish(id, { test: { dueAt: due_at, askedAt: Date.now() } });
      setUnheard(false);
    },
  });
  const heard = () => {
    const done = () => amendWish(id, { heard: true, test: undefined });
    // Don't overwrite a delay that the user already chose.
    if (wish?.heard || own.text_after_s > 0) done();
    else edit.mutate({ text_after_s: TEXT_AFTER_S }, { onSuccess: done });
  };
  const unheard = () => {
    amendWish(id, { heard: false, test: undefined });
    setUnheard(true);
  };
  const error = ring.error ?? edit.error;
  const trouble = error && <Notice kind="bad">{error.message}</Notice>;
  const again = { busy: ring.isPending || stage.is === "waiting", onClick: () => ring.mutate() };
  if (wish?.heard && stage.is === "none") {
    const beside = (
      <Button look="grey" {...again}>
        Test again
      </Button>
    );
    return (
      <Step title="Test complete" standing="done" beside={beside}>
        {trouble}
      </Step>
    );
  }
  const { title, words, button } = wordsOf(stage, isUnheard, areTextsOff);
  return (
    <Step title={title} standing="open">
      {words}
      {trouble}
      <Foot>
        <Button
          look="primary"
          {...(stage.is === "arrived" ? { busy: edit.isPending, onClick: heard } : again)}
        >
          {button}
        </Button>
        {stage.is === "arrived" && <Button onClick={unheard}>No</Button>}
        {stage.is === "late" && (
          <Button look="quiet" busy={edit.isPending} onClick={heard}>
            I heard it
          </Button>
        )}
      </Foot>
    </Step>
  );
}

/** Uses the last response's time rather than the clock, because a locked phone stops polling. */
function useStage(device: Device, test: Wish["test"]): Stage {
  const { dataUpdatedAt } = useQuery({
    ...alertsQuery,
    refetchInterval: ({ state }) => {
      const { is } = stageOf(test, device.shown_at, state.dataUpdatedAt);
      return is === "waiting" || is === "late" ? LOOK_EVERY_MS : false;
    },
  });
  return stageOf(test, device.shown_at, dataUpdatedAt);
}

function wordsOf(
  stage: Stage,
  isUnheard: boolean,
  areTextsOff: boolean,
): { title: string; words: ReactNode; button: string } {
  const isPhone = platform() !== "computer";
  if (stage.is === "arrived")
    return {
      title: `Delivered in ${stage.seconds} seconds. Did you hear it?`,
      words: null,
      button: "Yes, I heard it",
    };
  if (stage.is === "late")
    return { title: "The test hasn't arrived", words: <Checks checks={NOT_ARRIVED} />, button: "Test again" };
  if (stage.is === "waiting")
    return {
      title: isPhone ? "Lock your phone now" : "Sending test notification",
      words: <Sample />,
      button: "Waiting…",
    };
  if (isUnheard)
    return {
      title: "Check your sound settings",
      words: (
        <>
          <Checks checks={notHeard()} />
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
  return {
    title: "Test notification",
    words: (
      <>
        <p className={styles.soft}>
          Start the test{isPhone && ", then lock your phone"}. After five seconds, you should hear a sound and
          see this:
        </p>
        <Sample />
      </>
    ),
    button: `Test this ${isPhone ? "phone" : "computer"} in ${IN_S} seconds`,
  };
}

const NOT_ARRIVED = [
  "Check your connection. Some office and hotel Wi-Fi blocks push notifications, so try another network.",
  "Turn push notifications off and back on above.",
  "Still nothing? Check Settings > Health to see if the server can send push notifications.",
];

function notHeard(): string[] {
  const kind = platform();
  return [
    `Make sure your ${kind === "computer" ? "computer" : "phone"} isn't muted and the volume is up.`,
    `If ${kind === "iphone" ? "Focus or " : ""}Do Not Disturb is on, add Deskbell as an exception.`,
    ...(kind === "android" ? ["Set battery usage to “Unrestricted” for Deskbell and your browser."] : []),
  ];
}

function Checks({ checks }: { checks: readonly string[] }) {
  return (
    <ol className={styles.list}>
      {checks.map((check) => (
        <li key={check}>{check}</li>
      ))}
    </ol>
  );
}

function Sample() {
  return (
    <div className={styles.sample}>
      <span>
        <Icon name="desk" />
      </span>
      <b>Test notification</b>
      <small>now</small>
      <p>This is how you'll be notified of new chats.</p>
    </div>
  );
}
