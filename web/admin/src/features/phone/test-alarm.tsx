/** The test alarm: whether it arrives, how soon, and whether it is heard. */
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
    // What they have chosen stays.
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
        Ring again
      </Button>
    );
    return (
      <Step title="Alarm heard" standing="done" beside={beside}>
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
            It did ring
          </Button>
        )}
      </Foot>
    </Step>
  );
}

/** Time is that of the last answer: a phone that was locked has not looked meanwhile. */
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
      title: `It arrived after ${stage.seconds} s. Did you hear it?`,
      words: null,
      button: "Yes, I heard it",
    };
  if (stage.is === "late")
    return { title: "It has not arrived", words: <Checks checks={NOT_ARRIVED} />, button: "Ring again" };
  if (stage.is === "waiting")
    return {
      title: isPhone ? "Lock the phone now" : "It rings in a moment",
      words: <Sample />,
      button: "Waiting for it…",
    };
  if (isUnheard)
    return {
      title: "It arrived, but was not heard",
      words: (
        <>
          <Checks checks={notHeard()} />
          {isPhone && !areTextsOff && (
            <p className={styles.soft}>
              No alert rings on a silenced phone, but a text can: <a href="#silent">save Deskbell's number</a>
              .
            </p>
          )}
        </>
      ),
      button: "Ring again",
    };
  return {
    title: "Test alarm",
    words: (
      <>
        <p className={styles.soft}>
          {isPhone && "Lock the phone after you press. "}Five seconds {isPhone ? "later" : "after you press,"}{" "}
          this appears, with a sound:
        </p>
        <Sample />
      </>
    ),
    button: `Ring this ${isPhone ? "phone" : "computer"} in ${IN_S} seconds`,
  };
}

const NOT_ARRIVED = [
  "Is there a network? Some company and hotel Wi-Fi holds alerts back: try without it.",
  "Switch alerts off and on again, above.",
  "Still nothing? The page Health says whether the server can send alerts.",
];

function notHeard(): string[] {
  const kind = platform();
  return [
    `Is the ${kind === "computer" ? "computer" : "phone"} on silent, or the volume low?`,
    `Is ${kind === "iphone" ? "a Focus or " : ""}“Do not disturb” on? Allow Deskbell there.`,
    ...(kind === "android" ? ["Set the battery to “Unrestricted” for Deskbell and for the browser."] : []),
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
      <b>Test alarm</b>
      <small>now</small>
      <p>This is how a new chat rings.</p>
    </div>
  );
}
