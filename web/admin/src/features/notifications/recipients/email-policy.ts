/** Whether and when a recipient gets email. */
import type { Recipient, Senders } from "../types.ts";

/** Opt-outs and bad numbers only stop texts. Doesn't check that the recipient is confirmed. */
export function receivesEmail({ email_when }: Recipient, senders: Senders | undefined): boolean {
  return senders?.can_mail === true && email_when !== "never";
}

export function describeEmailStatus(
  { email, email_when, verified, disabled_reason }: Recipient,
  senders: Senders,
): string {
  if (!senders.can_mail) {
    return `Can't email ${email} until email is set up on the server.`;
  }
  if (!verified) {
    return `Emails go to ${email} once the number is confirmed`;
  }
  if (!senders.can_text) {
    return `We'll email ${email} until texting is set up.`;
  }
  if (email_when === "at_once" || disabled_reason) {
    return `Emails go to ${email} immediately`;
  }
  return `Emails go to ${email} if a text isn't delivered`;
}
