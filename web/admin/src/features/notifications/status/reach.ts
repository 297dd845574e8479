/** Determines from the settings and recipients whether anyone would be notified. */
import { takesMail } from "../recipients/mailed.ts";
import type { NoticeType, Recipient, Senders, Settings } from "../types.ts";
import { isTexted } from "../way.ts";
import { counted } from "../words.ts";

export interface Reach {
  by: "text" | "mail" | "nothing";
  words: string;
}

/** Recipients who would currently be texted for any of these types. */
export function reached(recipients: readonly Recipient[], kinds: readonly NoticeType[]): Recipient[] {
  return recipients.filter((one) => isTexted(one) && kinds.some((kind) => one.types?.includes(kind) ?? true));
}

const nobody = (words: string): Reach => ({ by: "nothing", words });
const people = (count: number, how = "texted") => `${counted(count, "person is", "people are")} ${how}`;

export function reachOf(
  { enabled, types }: Settings,
  recipients: readonly Recipient[],
  senders: Senders | undefined,
  hasGroups = false,
): Reach {
  const mailed = recipients.filter((one) => one.verified && takesMail(one, senders)).length;
  const hasApps = recipients.some(({ has_device }) => has_device);
  if (!enabled)
    return nobody(
      `No texts${hasApps ? (mailed > 0 ? ", push notifications," : " or push notifications") : ""}${mailed > 0 ? " or emails" : ""} are sent to your team or customers, even for urgent chats. Chats still appear in Live Chat.`,
    );
  if (recipients.length === 0) return nobody("No one gets texts yet. Add your mobile number.");
  if (types.length === 0)
    return nobody("No one gets texts because all notification types are off. Turn one on under Rules.");
  const hasPhones = recipients.some(isTexted);
  if (mailed > 0 && !(hasPhones && senders?.can_text)) {
    const who = counted(mailed, "person gets", "people get");
    return { by: "mail", words: `No one gets texts, but ${who} an email when a customer sends a message.` };
  }
  const actual = senders?.staff_reach;
  if (actual?.by_text === 0 && actual.by_push + actual.by_email > 0)
    return {
      by: "mail",
      words: `No one gets texts. ${actual.by_push > 0 ? "Push notifications" : "Emails"} still go out.`,
    };
  // The settings on this page may be newer than the server's verdict on them.
  if (hasPhones && actual?.why && actual.obstacle !== "turned_off" && actual.obstacle !== "no_recipients")
    return { by: "text", words: `No one is notified. ${actual.why}` };
  if (hasPhones)
    return byText(
      recipients.filter((one) => !actual || !one.texts_fail),
      types,
      hasGroups,
    );
  return nobody(
    recipients.some(({ verified }) => verified)
      ? "None of your confirmed numbers can receive texts. See Recipients to fix this."
      : "No one gets texts yet. Send a test, then confirm the number.",
  );
}

function byText(recipients: readonly Recipient[], types: readonly NoticeType[], hasGroups: boolean): Reach {
  const sometimes = reached(recipients, types).length;
  const always = types.includes("new_chat") ? reached(recipients, ["new_chat"]).length : 0;
  if (sometimes === 0)
    return nobody("No one gets texts. Edit a recipient and select a notification type that's turned on.");
  const others = sometimes > always ? ` (${sometimes - always} more for other notification types)` : "";
  const how = recipients.some(({ has_device }) => has_device) ? "notified" : "texted";
  const who = hasGroups
    ? `${counted(always, "person", "people")} can be ${how} about new chats`
    : `${people(always, how)} when a customer starts a chat`;
  const words =
    always === 0
      ? `No one gets texts about new chats. ${people(sometimes)} for other notification types.`
      : `${who}${others}.`;
  return { by: "text", words };
}
