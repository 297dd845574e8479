/** Summarizes notifications: "Texted Sam and Ana in 3 sec · 3 people not notified". */
import type { Delivery } from "../../../api/types.ts";
import { isCall, isMail, isPush, isText, isUnanswered } from "../../notifications/way.ts";

const NAMES_MAX = 3;
const hasLeft = ({ step }: Delivery) => step === "sending" || step === "sent" || step === "delivered";

/** Each person is listed once, under the first label that matches any of their deliveries. */
const WAYS: readonly [words: string, applies: (delivery: Delivery) => boolean][] = [
  ["Texted", (delivery) => hasLeft(delivery) && isText(delivery)],
  ["Push delivered to", (delivery) => delivery.step === "delivered" && isPush(delivery)],
  ["Emailed", (delivery) => hasLeft(delivery) && isMail(delivery)],
  ["Push sent to", hasLeft],
  ["Status unknown for", ({ step }) => step === "unknown"],
  ["Logged only for", ({ step }) => step === "simulated"],
  ["Notification queued for", ({ step }) => step === "queued"],
];

export function whoWasTold(deliveries: readonly Delivery[]): {
  told: string;
  others: string;
  hasFailed: boolean;
} {
  const personOf = ({ recipient }: Delivery) => recipient?.id ?? recipient?.name;
  let rest = deliveries.filter((one) => personOf(one) && !isCall(one));
  const parts: string[] = [];
  for (const [words, applies] of WAYS) {
    const people = new Map(rest.filter(applies).map((one) => [personOf(one), one.recipient?.name ?? ""]));
    rest = rest.filter((one) => !people.has(personOf(one)));
    if (people.size > 0)
      parts.push(
        `${words} ${listed([...people.values()])}${words === "Texted" ? took(deliveries, people.size) : ""}`,
      );
  }
  const called = deliveries.filter((one) => isCall(one) && (hasLeft(one) || isUnanswered(one)));
  if (called.length > 0)
    parts.push(`Called ${listed([...new Set(called.map((one) => one.recipient?.name ?? ""))])}`);
  const count = new Set(rest.map(personOf)).size;
  const hasFailed = rest.some((one) => one.step === "failed" && !isPush(one));
  if (parts.length === 0)
    return { told: "No one was texted", others: hasFailed ? "delivery failed" : "", hasFailed };
  return {
    told: parts.join(" · "),
    others: count > 0 ? `${count} ${count > 1 ? "people" : "person"} not notified` : "",
    hasFailed,
  };
}

/** Time until the first text was delivered. Empty if it was delayed or some recipients were notified later. */
function took(deliveries: readonly Delivery[], people: number): string {
  const texts = deliveries.filter((one) => hasLeft(one) && isText(one));
  if (texts.some(({ text_after_s }) => text_after_s > 0)) return "";
  const first = texts
    .filter(({ step }) => step === "delivered")
    .sort((a, b) => Date.parse(a.updated_at) - Date.parse(b.updated_at))[0];
  if (texts.filter(({ event_id }) => event_id === first?.event_id).length < people) return "";
  const seconds = first && (Date.parse(first.updated_at) - Date.parse(first.created_at)) / 1_000;
  return seconds !== undefined && seconds < 60 ? ` in ${Math.max(1, Math.round(seconds))} sec` : "";
}

function listed(names: readonly string[]): string {
  const shown = names.length > NAMES_MAX ? [...names.slice(0, 2), `${names.length - 2} others`] : names;
  return new Intl.ListFormat("en-US").format(shown);
}
