/** The three stages of a test delivery. Titles vary by status so a pending stage never sounds complete. */
import type { Delivery, DeliveryStep } from "../types.ts";

export type StageStatus = "done" | "now" | "ahead" | "failed" | "unknown";

interface Stage {
  title: string;
  mark: StageStatus;
}

const READY: Stage = { title: "Ready", mark: "done" };
const SENT: Stage = { title: "Sent", mark: "done" };
const NOT_YET_DELIVERED: Stage = { title: "Not delivered yet", mark: "ahead" };

const STAGES: Record<DeliveryStep, readonly Stage[] | null> = {
  queued: [{ title: "Queued", mark: "now" }, { title: "Not sent yet", mark: "ahead" }, NOT_YET_DELIVERED],
  sending: [READY, { title: "Sending", mark: "now" }, NOT_YET_DELIVERED],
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

const REJECTED: readonly Stage[] = [
  READY,
  { title: "Not sent", mark: "failed" },
  { title: "Not delivered", mark: "ahead" },
];

/** Returns null if the text was skipped or only simulated. */
export function deliveryStages({
  step,
  attempts,
}: Pick<Delivery, "step" | "attempts">): readonly Stage[] | null {
  // The provider assigns a SID to each message it accepts.
  const wasAccepted = attempts.some(({ sid }) => sid);
  return step === "failed" && !wasAccepted ? REJECTED : STAGES[step];
}
