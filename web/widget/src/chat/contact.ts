/** Saves the visitor's contact details, retrying until stored. Sends one request at a time so the last edit wins. */
import type { ContactInput, ContactOutcome, Step } from "./state.ts";

const RETRY_MS = 10_000;

export const NO_CONTACT = { contact: null, contactInFlight: false, contactRefused: false };

export function syncContact(step: Step): void {
  const { identity, contactInFlight } = step.state;
  if (!identity?.conversationId || contactInFlight) {
    return;
  }
  step.state.contactInFlight = true;
  step.effects.push({ type: "contact", identity });
}

export function flushContact(step: Step): void {
  if (step.state.identity?.given) {
    syncContact(step);
  }
}

export function handleContactInput(step: Step, given: ContactInput | undefined): void {
  const { identity } = step.state;
  if (!identity) {
    return;
  }
  const { agrees_to_texts: _, ...visitor } = { ...identity.visitor, ...given };
  // An earlier answer about texts doesn't cover a number that's entered again.
  if (given?.phone && given.sms_consent === undefined) {
    delete visitor.sms_consent;
  }
  step.state.identity = { ...identity, visitor, given: given ?? identity.given, asked: true };
  step.state.contactRefused = false;
  flushContact(step);
}

export function handleContactResponse(
  step: Step,
  given: ContactInput | undefined,
  outcome: ContactOutcome,
): void {
  const { state } = step;
  state.contactInFlight = false;

  if (outcome.kind === "unreachable") {
    step.effects.push({ type: "timer", name: "contact", ms: outcome.retryAfterMs || RETRY_MS });
    return;
  }

  if (outcome.kind === "stored") {
    state.contact = outcome.contact;
  }
  if (given && given === state.identity?.given) {
    state.identity = { ...state.identity, given: undefined };
    state.contactRefused = outcome.kind !== "stored";
  }

  flushContact(step);
}
