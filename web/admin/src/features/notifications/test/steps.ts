/** A test's way in three stages. Each says in words how it stands, so that nothing sounds done before it is. */
import type { Delivery, Step } from "../types.ts";

export type Mark = "done" | "now" | "ahead" | "failed" | "unknown";

export interface Stage {
  title: string;
  mark: Mark;
}

const READY: Stage = { title: "Ready", mark: "done" };
const SENT: Stage = { title: "Sent", mark: "done" };
const TO_ARRIVE: Stage = { title: "Not delivered yet", mark: "ahead" };

const STAGES: Record<Step, readonly Stage[] | null> = {
  queued: [{ title: "Queued", mark: "now" }, { title: "Not sent yet", mark: "ahead" }, TO_ARRIVE],
  sending: [READY, { title: "Sending", mark: "now" }, TO_ARRIVE],
  sent: [READY, SENT, { title: "Awaiting delivery", mark: "now" }],
  delivered: [READY, SENT, { title: "Delivered", mark: "done" }],
  failed: [READY, SENT, { title: "Not delivered", mark: "failed" }],
  unknown: [
    READY,
    { title: "Status unknown", mark: "unknown" },
    { title: "Delivery unconfirmed", mark: "unknown" },
  ],
  not_sent: null,
  simulated: null,
};

const REFUSED: readonly Stage[] = [
  READY,
  { title: "Not sent", mark: "failed" },
  { title: "Not delivered", mark: "ahead" },
];

/** Null where a text has no such way: it was not to be sent, or there is no provider. */
export function stagesOf({ step, attempts }: Pick<Delivery, "step" | "attempts">): readonly Stage[] | null {
  // What the provider takes gets an id there.
  const wasTaken = attempts.some(({ sid }) => sid);
  return step === "failed" && !wasTaken ? REFUSED : STAGES[step];
}
