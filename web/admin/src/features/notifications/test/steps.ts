/** The three stages of a test delivery. Titles vary by status so a pending stage never sounds complete. */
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

/** Returns null if the text was skipped or only simulated. */
export function stagesOf({ step, attempts }: Pick<Delivery, "step" | "attempts">): readonly Stage[] | null {
  // The provider assigns a SID to each message it accepts.
  const wasTaken = attempts.some(({ sid }) => sid);
  return step === "failed" && !wasTaken ? REFUSED : STAGES[step];
}
