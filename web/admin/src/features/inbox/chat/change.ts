/** Describes a timeline event, such as "Luis Ortega claimed the chat". */
import { fileIn } from "../words.ts";

export function changeOf(
  action: string,
  actor: string,
  detail: unknown,
  names: ReadonlyMap<string, string>,
): string {
  const who = names.get(actor) ?? actor;
  const to = (detail as { to?: unknown } | null)?.to;
  const whom = typeof to === "string" ? (names.get(to) ?? to) : null;
  switch (action) {
    case "link.open":
      return `${who} opened the chat`;
    case "link.renew":
      return `${who} requested a new link`;
    case "conversation.claim":
      return `${who} claimed the chat`;
    case "conversation.take_up":
      return `${who} claimed the chat`;
    case "conversation.assign":
      if (!whom) return `${who} unassigned the chat`;
      return whom === who ? `${who} claimed the chat` : `${who} assigned the chat to ${whom}`;
    case "conversation.pass_on":
      return `${who} transferred the chat to ${(detail as { group: string }).group}`;
    case "conversation.end_wait":
      return `${who} marked the chat “No reply needed”`;
    case "conversation.send_now":
      return `${who} sent the scheduled text early`;
    case "conversation.edit_contact":
      return `${who} updated the customer's details`;
    case "conversation.close":
      return `${who} closed the chat`;
    case "conversation.block":
      return `${who} blocked the chat`;
    case "number.block":
      return `${who} blocked the number`;
    case "number.unblock":
      return `${who} unblocked the number`;
    case "conversation.reopen":
      return `${who} reopened the chat`;
    case "conversation.remove_file":
      return `${who} removed ${fileIn(detail)}`;
    case "conversation.mail":
      return `${who} emailed the transcript to ${whom}`;
    case "conversation.revoke_links":
      return `${who} revoked the chat links`;
    default:
      return `${who}: ${action.replace(/^conversation\./, "").replaceAll("_", " ")}`;
  }
}
