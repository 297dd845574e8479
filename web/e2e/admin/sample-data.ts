/** Realistic sample data for tests and screenshots. */
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Desk } from "../fake/admin/chat-state.ts";

export function seedChats(desk: Desk): { maria: string; tom: string; jonas: string } {
  const { id, name } = desk.me;
  const dana = { id, name };
  const maria = desk.startChat(
    "Maria Keller",
    "Water is coming through the kitchen ceiling, the floor is flooding!",
    {
      minutesAgo: 4.2,
      phone: "(415) 555-2671",
      email: "maria.keller@example.org",
      urgent_since: ago(4.2),
    },
  ).id;
  seedDeliveries(desk, maria, "urgent_chat", 4.1);
  const tom = desk.startChat("Tom Baker", "Hi, do you also replace water heaters?", {
    minutesAgo: 52,
    phone: "+1 415 555 0134",
    page_url: "https://harbor.example/services/water-heaters",
  }).id;
  desk.recordActivity(
    tom,
    { type: "change", actor: "luis@harbor.example", action: "conversation.claim", detail: {} },
    ago(50),
  );
  desk.addAgentReply(tom, "We do! Gas or electric?", desk.teammate, undefined, ago(49));
  desk.addVisitorMessage(tom, "Electric, 50 gallons. It is about 14 years old.", ago(48));
  desk.addVisitorMessage(tom, "It started to make a rumbling noise last week.", ago(47.5));
  desk.recordActivity(
    tom,
    {
      type: "note",
      note: {
        id: "0197a000-0000-7000-8000-000000000001",
        client_note_id: "0197a000-0000-7000-8000-000000000002",
        author: desk.teammate,
        body: "Same house as the job in March. Parking is in the back.",
        created_at: ago(46),
      },
    },
    ago(46),
  );
  desk.addAgentReply(
    tom,
    "That is usually sediment. We could have a look tomorrow between 9 and 11.",
    desk.teammate,
    undefined,
    ago(45),
  );
  desk.addVisitorMessage(tom, "Tomorrow works. Do I need to be there the whole time?", ago(12));
  const jonas = desk.startChat("Jonas", "What does a boiler inspection cost?", {
    minutesAgo: 180,
    email: "jonas@example.net",
  }).id;
  seedDeliveries(desk, jonas, "new_chat", 179.8);
  desk.recordActivity(
    jonas,
    { type: "change", actor: desk.me.email, action: "conversation.claim", detail: {} },
    ago(176),
  );
  desk.addAgentReply(jonas, "The inspection is $120 and takes about an hour.", dana, undefined, ago(175));
  desk.addVisitorMessage(
    jonas,
    "Great. Could you come on Thursday? Details are at https://jonas.example/boiler.",
    ago(172),
  );
  desk.addAgentReply(jonas, "Thursday at 14:00 is yours. See you then!", dana, undefined, ago(170));
  desk.markSeenByVisitor(jonas);
  desk.startChat("Priya Raman", "The shower drain is slow again", { minutesAgo: 21, phone: "415 555 0188" });
  desk.startChat(null, "do you work weekends", { minutesAgo: 95 });
  const old = desk.startChat("Elena Petrova", "Thanks, everything works now!", { minutesAgo: 2_000 }).id;
  desk.addAgentReply(old, "Glad to hear it. Have a good week!", dana, undefined, ago(1_990));
  const closed = desk.startChat("Sam Lee", "Can I get a copy of the invoice?", { minutesAgo: 5_000 }).id;
  desk.addAgentReply(closed, "I just emailed it to you.", desk.teammate, undefined, ago(4_990));
  desk.update(closed, { status: "closed", closed_at: ago(4_980) });
  desk.live.teammates = [{ ...desk.teammate, away_until: null, looking_at: tom }];
  return { maria, tom, jonas };
}

function seedDeliveries(
  desk: Desk,
  conversation_id: string,
  kind: Schemas["Delivery"]["kind"],
  minutesAgo: number,
): void {
  const event_id = `0197a000-0000-7000-8000-${conversation_id.slice(-12)}`;
  const delivery = (
    index: number,
    recipient: Pick<Schemas["DeliveredTo"], "name" | "role">,
    overrides: Pick<Schemas["Delivery"], "state" | "step"> & Partial<Schemas["Delivery"]>,
  ): Schemas["Delivery"] => ({
    id: `0197a000-0000-7000-800${index}-${conversation_id.slice(-12)}`,
    event_id,
    conversation_id,
    provider: "twilio",
    text_after_s: 0,
    waits_for_return: false,
    kind,
    due_at: ago(minutesAgo),
    created_at: ago(minutesAgo),
    updated_at: ago(minutesAgo - 0.1),
    attempts: [],
    resend: null,
    reason: null,
    code: null,
    explanation: null,
    recipient: { id: null, phone: "+1415•••2671", ...recipient },
    ...overrides,
  });
  const owner = delivery(1, { name: "Dana", role: "owner" }, { state: "delivered", step: "delivered" });
  const manager = delivery(
    2,
    { name: "Luis", role: "manager" },
    {
      state: "failed",
      step: "failed",
      reason: "carrier_refused",
      code: 30034,
      explanation: {
        title: "The number is not registered for texts to the United States",
        remedy: "Register the sender's brand and campaign (A2P 10DLC) in the Twilio console.",
      },
    },
  );
  for (const entry of [owner, manager])
    desk.recordActivity(conversation_id, { type: "notice", delivery: entry }, ago(minutesAgo));
}
