/** The details that a customer keeps when their conversation expires and they start another. */
import type { ChatState, Identity } from "./state.ts";

/** What the server shows in place of a name that only staff may see. */
const PLACEHOLDER_NAME = /^Phone \d+$/;

export function returningVisitor({ identity, contact }: ChatState): Identity["visitor"] {
  const typed = identity?.visitor;
  const visitor: Identity["visitor"] = {};

  // The server's copy has any corrections, but it may not have loaded.
  const name = contact?.name ?? typed?.name;
  const email = contact?.email ?? typed?.email;
  const phone = contact ? contact.phone : typed?.phone;

  if (name && !PLACEHOLDER_NAME.test(name)) {
    visitor.name = name;
  }
  if (email) {
    visitor.email = email;
  }
  if (phone) {
    // Consent covers one conversation. Until they agree again, the team can call but not text.
    visitor.phone = phone;
    visitor.sms_consent = false;
  }
  return visitor;
}
