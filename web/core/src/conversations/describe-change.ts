/** Describes a timeline event, such as "Luis Ortega claimed the chat". */
import type { Outcome } from "../api/types.ts";
import { OUTCOME_LABELS } from "./outcomes.ts";
import { describeFile } from "./strings.ts";

export function describeChange(
  action: string,
  actor: string,
  detail: unknown,
  names: ReadonlyMap<string, string>,
): string {
  const actorName = names.get(actor) ?? actor;
  const { to, was_unassigned, note_id, outcome, job_details } = (detail ?? {}) as Record<string, unknown>;
  const targetName = typeof to === "string" ? (names.get(to) ?? to) : null;

  switch (action) {
    case "link.open":
      return `${actorName} opened the chat`;
    case "call.spoke":
      return `${actorName} spoke to the customer`;
    case "call.no_answer":
      return `${actorName} called and got no answer`;
    case "call.answered":
      return `${actorName} answered a call from this number`;
    case "link.renew":
      return `${actorName} requested a new link`;
    case "conversation.claim":
      return `${actorName} claimed the chat`;
    case "conversation.take_up":
      return `${actorName} claimed the chat`;
    case "conversation.assign":
      if (!targetName) {
        return `${actorName} unassigned the chat`;
      }
      return targetName === actorName
        ? `${actorName} claimed the chat`
        : `${actorName} assigned the chat to ${targetName}`;
    case "conversation.pass_on":
      return `${actorName} transferred the chat to ${(detail as { group: string }).group}`;
    case "conversation.end_wait":
      return `${actorName} marked the chat “No reply needed”`;
    case "conversation.mark_urgent":
      return `${actorName} marked the chat as urgent`;
    case "conversation.not_urgent":
      return `${actorName} marked the chat as not urgent`;
    case "conversation.pass":
      return `${actorName} passed the chat to the team`;
    case "conversation.send_now":
      return `${actorName} sent the scheduled text early`;
    case "conversation.edit_contact":
      return `${actorName} updated the customer's details`;
    case "conversation.edit_job_details":
      if (job_details === null) {
        return `${actorName} removed the job details`;
      }
      // Only the latest edit comes with its text.
      return `${actorName} updated the job details${job_details ? `: ${job_details}` : ""}`;
    case "conversation.set_outcome":
      return outcome
        ? `${actorName} marked the chat “${OUTCOME_LABELS[outcome as Outcome]}”`
        : `${actorName} cleared the outcome`;
    case "conversation.close":
      return `${actorName} closed the chat`;
    case "conversation.block":
      return `${actorName} blocked the chat`;
    case "conversation.stop_texting":
      return `${actorName} stopped texts to this customer`;
    case "customer.opt_out":
      return "The customer opted out of texts. They can text START to resume";
    case "conversation.record_consent":
      return `${actorName} recorded that the customer agreed to texts`;
    case "number.block":
      return `${actorName} blocked the number`;
    case "number.unblock":
      return `${actorName} unblocked the number`;
    case "conversation.reopen":
      return `${actorName} reopened the chat`;
    case "conversation.remove_file":
      return `${actorName} removed ${describeFile(detail)}`;
    case "conversation.remove_message":
      if (note_id) {
        return `${actorName} removed an internal note`;
      }
      return `${actorName} removed a message${was_unassigned ? ", which unassigned the chat" : ""}`;
    case "conversation.mail":
      return `${actorName} emailed the transcript to ${targetName}`;
    case "conversation.revoke_links":
      return `${actorName} revoked the chat links`;
    default:
      return `${actorName}: ${action.replace(/^conversation\./, "").replaceAll("_", " ")}`;
  }
}
