/** Saves the visitor's contact details, retrying until stored. Sends one request at a time so the last edit wins. */
import type { ContactOutcome, Given, Step } from "./state.ts";

const RETRY_MS = 10_000;

export const NO_CONTACT = { contact: null, contactOnItsWay: false, contactRefused: false };

export function exchangeContact(step: Step): void {
  const { identity, contactOnItsWay } = step.state;
  if (!identity?.conversationId || contactOnItsWay) return;
  step.state.contactOnItsWay = true;
  step.effects.push({ type: "contact", identity });
}

export function sendGiven(step: Step): void {
  if (step.state.identity?.given) exchangeContact(step);
}

export function contactGiven(step: Step, given: Given | undefined): void {
  const { identity } = step.state;
  if (!identity) return;
  const { agrees_to_texts: _, ...visitor } = { ...identity.visitor, ...given };
  step.state.identity = { ...identity, visitor, given: given ?? identity.given, asked: true };
  step.state.contactRefused = false;
  sendGiven(step);
}

export function contactAnswered(step: Step, given: Given | undefined, outcome: ContactOutcome): void {
  const { state } = step;
  state.contactOnItsWay = false;
  if (outcome.kind === "unreachable") {
    step.effects.push({ type: "timer", name: "contact", ms: outcome.retryAfterMs || RETRY_MS });
    return;
  }
  if (outcome.kind === "stored") state.contact = outcome.contact;
  if (given && given === state.identity?.given) {
    state.identity = { ...state.identity, given: undefined };
    state.contactRefused = outcome.kind !== "stored";
  }
  sendGiven(step);
}
