/** Groups deliveries by event and summarizes each event's outcome. */
import { KINDS } from "../kinds.ts";
import type { Delivery, Step } from "../types.ts";
import { goesOutAt } from "../waiting.ts";
import { arrivedAt, isCall, isForCustomer, isMail, isPush, isUnanswered } from "../way.ts";
import { STEP_WORDS, STEPS, stepTitle } from "../words.ts";
import { took, when } from "./when.ts";

export type LogEvent = readonly [Delivery, ...Delivery[]];

/** Preserves the order of first appearance. */
export function eventsOf(deliveries: readonly Delivery[]): LogEvent[] {
  const events = new Map<string, LogEvent>();
  for (const one of deliveries) {
    const known = events.get(one.event_id);
    events.set(one.event_id, known ? [...known, one] : [one]);
  }
  return [...events.values()];
}

/** The delivery was unnecessary or turned off in settings. */
const NOT_WANTED: readonly Delivery["reason"][] = [
  "answered",
  "away",
  "blocked",
  "customer_texts_off",
  "kept_for_answers",
  "mail_off",
  "many_chats",
  "no_number",
  "not_in_turn",
  "overtaken",
  "recipient_removed",
  "same_number",
  "seen",
  "switched_off",
  "taken_up",
  "text_arrived",
  "type_off",
];

const isSamePerson = (one: Delivery, other: Delivery) => one.recipient?.id === other.recipient?.id;

const goesOut = ({ step }: Delivery) => !["failed", "unknown", "not_sent"].includes(step);

/** A push notification counts only once displayed, and a call only once confirmed by keypress. */
const tells = (one: Delivery) => (isPush(one) || isCall(one) ? one.step === "delivered" : goesOut(one));

/** Ignores an undelivered push notification if the recipient also has a text or email. */
function decisive(event: LogEvent): Delivery[] {
  const hasOtherWay = ({ recipient }: Delivery) =>
    event.some((one) => !isPush(one) && !isCall(one) && one.recipient?.id === recipient?.id);
  return event.filter((one) => !isPush(one) || tells(one) || !hasOtherWay(one));
}

/** Unsent deliveries count only if no one was notified. Otherwise one bad number would flag every event. */
export function missedOf(event: LogEvent): Delivery[] {
  const isAnybodyTold = event.some(tells);
  return decisive(event).filter((one) => {
    if (isCall(one)) return one.step === "failed" && !isUnanswered(one);
    if (goesOut(one) || one.acknowledged_at || NOT_WANTED.includes(one.reason)) return false;
    return one.step !== "not_sent" || !isAnybodyTold;
  });
}

/** The customer's name, or the notification kind if there's no chat. */
export function titleOf(event: LogEvent): string {
  return customerOf(event) ?? KINDS[event[0].kind].title;
}

function customerOf(event: LogEvent): string | undefined {
  const customer = event.find((one) => typeof one.customer === "string")?.customer;
  return customer === "" ? "Customer" : customer;
}

/** "Urgent chat · delivered to Lena in 3 sec", "New chat · didn't reach Ben · sent to Lena". */
export function outcomeOf(event: LogEvent, now: number): string {
  const [missed, ...more] = missedOf(event);
  const words = missed ? missedWords([missed, ...more], event) : toldWords(event, now);
  if (customerOf(event)) return `${KINDS[event[0].kind].title} · ${words}`;
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function nameOf(delivery: Delivery): string {
  if (isForCustomer(delivery)) return "the customer";
  return delivery.recipient?.name ?? "anyone";
}

function missedWords(missed: LogEvent, event: LogEvent): string {
  const [first] = missed;
  const people = new Set(missed.map(({ recipient }) => recipient?.id ?? null)).size;
  const verb = missed.every(({ step }) => step === "unknown") ? "may not have reached" : "didn't reach";
  const [told, ...alsoTold] = furthestOf(event).filter(
    (one) => ["sent", "delivered"].includes(one.step) && !missed.some((other) => isSamePerson(one, other)),
  );
  const others = told ? ` · sent to ${namesOf([told, ...alsoTold])}` : "";
  if (people > 1) return `${verb} ${people} people${others}`;
  const hasOtherWay = event.some((one) => tells(one) && isSamePerson(one, first));
  return `${hasOtherWay ? `the ${isCall(first) ? "call" : isMail(first) ? "email" : "text"} ` : ""}${verb} ${nameOf(first)}${others}`;
}

function namesOf([first, ...more]: LogEvent): string {
  const [second] = more;
  if (!second) return nameOf(first);
  return `${nameOf(first)} and ${more.length > 1 ? `${more.length} more` : nameOf(second)}`;
}

/** Each recipient's most successful delivery, best first. */
function furthestOf(event: LogEvent): Delivery[] {
  const rank = (one: Delivery) => (goesOut(one) ? 0 : STEPS.length) + STEPS.indexOf(one.step);
  return decisive(event)
    .toSorted((a, b) => rank(a) - rank(b) || Date.parse(arrivedAt(a)) - Date.parse(arrivedAt(b)))
    .filter((one, index, all) => all.findIndex((other) => isSamePerson(one, other)) === index);
}

function toldWords(event: LogEvent, now: number): string {
  const [first, ...more] = event.filter((one) => !isCall(one));
  const calls = event.filter(isCall);
  const [called, ...alsoCalled] = calls.filter(
    (one) => isUnanswered(one) || ["sending", "sent"].includes(one.step),
  );
  const taken = calls.find(tells);
  const ofCalls = taken
    ? `${nameOf(taken)} pressed 1`
    : called && `called ${namesOf([called, ...alsoCalled])}`;
  if (first) return [furthestWords([first, ...more], now), ofCalls].filter(Boolean).join(" · ");
  return taken || calls.length > 1
    ? (ofCalls ?? "no one was called")
    : `call to ${nameOf(event[0])}: ${stepTitle(event[0]).toLowerCase()}`;
}

function furthestWords(event: LogEvent, now: number): string {
  const people = furthestOf(event);
  const [best = event[0]] = people;
  const later = goesOutAt(best);
  if (later)
    return `${best.reason === "carrier_busy" ? "not delivered, retry scheduled for" : "scheduled for"} ${when(later, now)}`;
  if (best.step === "not_sent" && event.some(({ reason }) => reason === "overtaken"))
    return "included in another text";
  if (best.step !== "delivered" && best.step !== "sent") return STEP_WORDS[best.step].title.toLowerCase();
  const at = (steps: readonly Step[], words: (some: LogEvent) => string) => {
    const [first, ...more] = people.filter(({ step }) => steps.includes(step));
    return first ? [words([first, ...more])] : [];
  };
  return [
    ...at(["delivered"], (some) => deliveredWords(some, event)),
    ...at(["sent"], (some) => `${some.every(isMail) ? "emailed" : "sent"} to ${namesOf(some)}`),
    ...at(["sending", "queued"], (some) => `pending for ${namesOf(some)}`),
  ].join(" · ");
}

/** Includes the time to first delivery, counting any time a text waited on a push notification. */
function deliveredWords(some: LogEvent, event: LogEvent): string {
  const [first] = some;
  const { due_at } = event.find((one) => isPush(one) && isSamePerson(one, first)) ?? first;
  const who = isForCustomer(first) ? "delivered" : `delivered to ${namesOf(some)}`;
  const way = some.every(isPush) ? " by push" : "";
  const which = some.length > 1 ? ", first" : "";
  return `${who}${way}${which} in ${took({ ...first, due_at }, "short")}`;
}
