/** Summarizes notifications: "Texted Sam and Ana in 3 sec". Other people are mentioned only if something went wrong. */

import type { Delivery } from "@deskbell/core/api/types.ts";
import {
  isCall,
  isEmail,
  isForCustomer,
  isPush,
  isText,
  isUnanswered,
  needsAttention,
} from "../../../notifications/channel.ts";
import { deliveryHeading, describeDeliveryOutcome } from "./delivery-outcome.ts";

const NAMES_MAX = 3;
const isDispatched = ({ step }: Delivery) => step === "sending" || step === "sent" || step === "delivered";

/** Each person is listed once, under the first label that matches any of their deliveries. */
const STATUS_LABELS: readonly [words: string, applies: (delivery: Delivery) => boolean][] = [
  ["Texted", (delivery) => isDispatched(delivery) && isText(delivery)],
  ["Push delivered to", (delivery) => delivery.step === "delivered" && isPush(delivery)],
  ["Emailed", (delivery) => isDispatched(delivery) && isEmail(delivery)],
  ["Push sent to", isDispatched],
  ["Status unknown for", ({ step }) => step === "unknown"],
  ["Logged only for", ({ step }) => step === "simulated"],
  ["Notification queued for", ({ step }) => step === "queued"],
];

export function summarizeDeliveries(deliveries: readonly Delivery[]): ReturnType<typeof summarizeNotices> {
  const [first] = deliveries;
  return first && isForCustomer(first) ? summarizeCustomerDelivery(first) : summarizeNotices(deliveries);
}

function summarizeCustomerDelivery(delivery: Delivery): ReturnType<typeof summarizeNotices> {
  const { text, tone } = describeDeliveryOutcome(delivery);
  const hasFailed = tone === "bad" || delivery.step === "not_sent";
  return {
    summary: deliveryHeading(delivery),
    others: hasFailed ? (text.split(/[.(]/)[0] ?? "") : "",
    hasFailed,
  };
}

export function summarizeNotices(deliveries: readonly Delivery[]): {
  summary: string;
  others: string;
  hasFailed: boolean;
} {
  const recipientKey = ({ recipient }: Delivery) => recipient?.id ?? recipient?.name;
  let rest = deliveries.filter((delivery) => recipientKey(delivery) && !isCall(delivery));
  const parts: string[] = [];

  for (const [label, applies] of STATUS_LABELS) {
    const people = new Map(
      rest.filter(applies).map((delivery) => [recipientKey(delivery), delivery.recipient?.name ?? ""]),
    );
    rest = rest.filter((delivery) => !people.has(recipientKey(delivery)));
    if (people.size > 0) {
      const names = formatNames([...people.values()]);
      const latency = label === "Texted" ? formatFirstTextLatency(deliveries, people.size) : "";
      parts.push(`${label} ${names}${latency}`);
    }
  }

  const called = deliveries.filter(
    (delivery) => isCall(delivery) && (isDispatched(delivery) || isUnanswered(delivery)),
  );
  if (called.length > 0) {
    const names = new Set(called.map((delivery) => delivery.recipient?.name ?? ""));
    parts.push(`Called ${formatNames([...names])}`);
  }

  const problems = rest.filter(isProblem);
  const count = new Set(problems.map(recipientKey)).size;
  const hasFailed = problems.some(({ step }) => step === "failed");
  if (parts.length === 0) {
    return { summary: "No one was texted", others: hasFailed ? "delivery failed" : "", hasFailed };
  }
  return {
    summary: parts.join(" · "),
    others: count > 0 ? `${count} ${count > 1 ? "people" : "person"} not notified` : "",
    hasFailed,
  };
}

function isProblem(delivery: Delivery): boolean {
  return !isPush(delivery) && (delivery.step === "failed" || needsAttention(delivery));
}

/** Time until the first text was delivered. Empty if it was delayed or some recipients were notified later. */
function formatFirstTextLatency(deliveries: readonly Delivery[], people: number): string {
  const texts = deliveries.filter((delivery) => isDispatched(delivery) && isText(delivery));
  if (texts.some(({ text_after_s }) => text_after_s > 0)) {
    return "";
  }
  const first = texts
    .filter(({ step }) => step === "delivered")
    .sort((a, b) => Date.parse(a.updated_at) - Date.parse(b.updated_at))[0];
  if (texts.filter(({ event_id }) => event_id === first?.event_id).length < people) {
    return "";
  }
  const seconds = first && (Date.parse(first.updated_at) - Date.parse(first.created_at)) / 1_000;
  return seconds !== undefined && seconds < 60 ? ` in ${Math.max(1, Math.round(seconds))} sec` : "";
}

function formatNames(names: readonly string[]): string {
  const shown = names.length > NAMES_MAX ? [...names.slice(0, 2), `${names.length - 2} others`] : names;
  return new Intl.ListFormat("en-US").format(shown);
}
