/** Describes delivery outcomes for the chat timeline. */
import type { Delivery } from "../../../api/types.ts";
import { kindNamed } from "../../notifications/kinds.ts";
import { goesOutAt } from "../../notifications/waiting.ts";
import {
  arrivedAt,
  isCall,
  isForCustomer,
  isMail,
  isPush,
  isText,
  isUnanswered,
} from "../../notifications/way.ts";
import { addressee, stepTitle } from "../../notifications/words.ts";
import { exactTime } from "../time.ts";

/** Heading for a group of deliveries of the same kind. */
export function kindOf(...deliveries: readonly Delivery[]): string {
  const ways = [
    deliveries.some(isPush) && "push notification",
    deliveries.some(isText) && "text",
    deliveries.some(isCall) && "call",
    deliveries.some(isMail) && "email",
  ];
  const way = new Intl.ListFormat("en-US").format(ways.filter((one) => one !== false));
  return `${way.charAt(0).toUpperCase()}${way.slice(1)}${kindNamed(deliveries[0]?.kind)?.inChat ?? ""}`;
}

export interface Outcome {
  who: string;
  text: string;
  /** Suggested fix. */
  remedy: string | null;
  tone: "good" | "plain" | "bad";
}

/** Returns the recipient and result, such as "Owner: delivered 2:02:07 PM". */
export function outcomeOf(delivery: Delivery): Outcome {
  const { recipient, step, explanation, code } = delivery;
  const byMail = isMail(delivery);
  const who = isForCustomer(delivery) ? (recipient?.phone ?? "Customer") : addressee(delivery);
  const at = exactTime(arrivedAt(delivery));
  const why = explanation ? `. ${explanation.title}${code ? ` (${code})` : ""}` : code ? ` (${code})` : "";
  // Suggested fixes are written for staff phones. A failed customer delivery has its own "Not delivered" warning.
  const remedy =
    explanation?.is_routine || (isForCustomer(delivery) && step === "failed")
      ? null
      : (explanation?.remedy ?? null);
  const plain = (text: string): Outcome => ({ who, text, remedy: null, tone: "plain" });
  if (
    isUnanswered(delivery) ||
    (isCall(delivery) && ["sending", "sent", "delivered", "not_sent"].includes(step))
  )
    return plain(`${stepTitle(delivery).toLowerCase()}${step === "not_sent" ? why : ` ${at}`}`);
  switch (step) {
    case "queued": {
      const later = goesOutAt(delivery);
      return {
        who,
        text: `${later ? `scheduled for ${exactTime(later)} if still needed` : "queued"}${why}`,
        remedy,
        tone: "plain",
      };
    }
    case "sending":
      return plain("sending");
    case "sent":
      if (byMail) return { who, text: `sent ${at}`, remedy: null, tone: "good" };
      return plain(`sent ${at}, not yet confirmed`);
    case "delivered":
      return { who, text: `delivered ${at}`, remedy: null, tone: "good" };
    case "simulated":
      return { who, text: `logged only ${at} (texting is off)`, remedy: null, tone: "good" };
    case "failed":
      return { who, text: `failed${why}`, remedy, tone: isPush(delivery) ? "plain" : "bad" };
    case "unknown":
      return { who, text: `status unknown${why}`, remedy, tone: "bad" };
    case "not_sent":
      return { who, text: `not sent${why}`, remedy, tone: "plain" };
  }
}
