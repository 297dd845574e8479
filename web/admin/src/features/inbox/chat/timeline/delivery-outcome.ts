/** Describes delivery outcomes for the chat timeline. */

import type { Delivery } from "@deskbell/core/api/types.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { formatTimeWithSeconds } from "@deskbell/core/time/format.ts";
import {
  deliveredAt,
  isCall,
  isEmail,
  isForCustomer,
  isPush,
  isText,
  isUnanswered,
} from "../../../notifications/channel.ts";
import { getKindInfo } from "../../../notifications/notice-kinds.ts";
import { scheduledSendTime } from "../../../notifications/scheduled-time.ts";
import { recipientLabel, stepTitle } from "../../../notifications/strings.ts";

/** Heading for a group of deliveries of the same kind. */
export function deliveryHeading(...deliveries: readonly Delivery[]): string {
  const channels = [
    deliveries.some(isPush) && "push notification",
    deliveries.some(isText) && "text",
    deliveries.some(isCall) && "call",
    deliveries.some(isEmail) && "email",
  ];
  const channelList = new Intl.ListFormat("en-US").format(channels.filter((channel) => channel !== false));
  return `${channelList.charAt(0).toUpperCase()}${channelList.slice(1)}${getKindInfo(deliveries[0]?.kind)?.timelineSuffix ?? ""}`;
}

interface DeliveryOutcome {
  who: string;
  text: string;
  /** Suggested fix. */
  remedy: string | null;
  tone: "good" | "plain" | "bad";
}

/** Returns the recipient and result, such as "Owner: delivered 2:02:07 PM". */
export function describeDeliveryOutcome(delivery: Delivery): DeliveryOutcome {
  const { recipient, step, explanation, code } = delivery;
  const byEmail = isEmail(delivery);
  const who = isForCustomer(delivery)
    ? formatPhone(recipient?.phone ?? "Customer")
    : recipientLabel(delivery);
  const at = formatTimeWithSeconds(deliveredAt(delivery));

  const codeSuffix = code ? ` (${code})` : "";
  const reason = explanation ? `. ${explanation.title}${codeSuffix}` : codeSuffix;
  // Suggested fixes are written for staff phones. A failed customer delivery has its own "Not delivered" warning.
  const hidesRemedy = explanation?.is_routine || (isForCustomer(delivery) && step === "failed");
  const remedy = hidesRemedy ? null : (explanation?.remedy ?? null);

  const plain = (text: string): DeliveryOutcome => ({ who, text, remedy: null, tone: "plain" });
  if (
    isUnanswered(delivery) ||
    (isCall(delivery) && ["sending", "sent", "delivered", "not_sent"].includes(step))
  ) {
    return plain(`${stepTitle(delivery).toLowerCase()}${step === "not_sent" ? reason : ` ${at}`}`);
  }

  switch (step) {
    case "queued": {
      const scheduledTime = scheduledSendTime(delivery);
      const status = scheduledTime
        ? `scheduled for ${formatTimeWithSeconds(scheduledTime)} if still needed`
        : "queued";
      return { who, text: `${status}${reason}`, remedy, tone: "plain" };
    }
    case "sending":
      return plain("sending");
    case "sent":
      if (byEmail) {
        return { who, text: `sent ${at}`, remedy: null, tone: "good" };
      }
      return plain(`sent ${at}, not yet confirmed`);
    case "delivered":
      return { who, text: `delivered ${at}`, remedy: null, tone: "good" };
    case "simulated":
      return { who, text: `logged only ${at} (texting is off)`, remedy: null, tone: "good" };
    case "failed":
      return { who, text: `failed${reason}`, remedy, tone: isPush(delivery) ? "plain" : "bad" };
    case "unknown":
      return { who, text: `status unknown${reason}`, remedy, tone: "bad" };
    case "not_sent":
      return { who, text: `not sent${reason}`, remedy, tone: "plain" };
  }
}
