/** Fake endpoints for recipients, test notifications, the delivery log, and usage. Settings are in business.ts. */
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type FakeDb } from "./db.ts";
import { noticesOf } from "./notice-state.ts";
import { orgOf } from "./organization-state.ts";
import { created, noContent, ok, type ProblemName, problem, route } from "./route-helpers.ts";

const PAGE_SIZE = 50;
const MINUTES_PER_DAY = 24 * 60;

export const NOTIFICATION_ROUTES = [
  route("GET", "/notifications/recipients", ({ db }) => {
    const { recipients, canEmail, isDryRun, businessNumber } = noticesOf(db);
    const isAdmin = db.me.role === "admin";
    return ok({
      recipients: recipients.map((recipient) =>
        isAdmin ? recipient : { ...recipient, phone: maskPhone(recipient.phone) },
      ),
      can_mail: canEmail,
      can_text: !isDryRun,
      staff_reach: noticesOf(db).staffReach,
      company_number: businessNumber,
    });
  }),
  route("POST", "/notifications/recipients", ({ db, body }) => {
    const notices = noticesOf(db);
    const number = parsePhone(String(body.phone));
    if (typeof number === "string") {
      return problem(number);
    }
    if (notices.recipients.some(({ phone }) => phone === number.e164)) {
      return numberTaken();
    }
    const { name, role, types = null, quiet_hours = null, verified = false } = body as never;
    const { email = null, email_when = "never", user_id = null } = body as never;
    return (
      validateEmail(body) ??
      created(
        notices.addRecipient(name, number.e164, {
          role,
          types,
          quiet_hours,
          verified,
          email,
          email_when,
          user_id,
        }),
      )
    );
  }),
  route("PATCH", "/notifications/recipients/{id}", ({ db, params, body }) => {
    const { recipients } = noticesOf(db);
    const recipient = recipients.find(({ id }) => id === params.id);
    if (!recipient) {
      return problem("recipient_not_found");
    }
    const change = { ...body } as Partial<typeof recipient>;
    if (change.phone !== undefined) {
      const number = parsePhone(change.phone);
      if (typeof number === "string") {
        return problem(number);
      }
      if (recipients.some(({ id, phone }) => id !== recipient.id && phone === number.e164)) {
        return numberTaken();
      }
      change.phone = number.e164;
    }
    return validateEmail(body) ?? ok(Object.assign(recipient, change));
  }),
  route("DELETE", "/notifications/recipients/{id}", ({ db, params }) => {
    const notices = noticesOf(db);
    notices.recipients = notices.recipients.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  route("GET", "/notifications/recipients/{id}/removal", () => ok({ coverage: [], loses_backup: false })),
  route("PUT", "/notifications/recipients/order", ({ db, body }) => {
    const notices = noticesOf(db);
    const ids = body.ids as string[];
    notices.recipients = notices.recipients
      .sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
      .map((recipient, position) => ({ ...recipient, position }));
    return ok({ recipients: notices.recipients });
  }),
  route("POST", "/notifications/recipients/parse-phone", ({ body }) => {
    const number = parsePhone(String(body.phone));
    return typeof number === "string" ? problem(number) : ok(number);
  }),
  route("POST", "/notifications/preview", ({ db, body }) => {
    const { business_name = "Deskbell", customer, body: message } = body as Record<string, string>;
    const text = `${business_name}: New chat from ${customer}: ${message} https://desk.harbor.example/r/example`;
    const isAscii = [...text].every((char) => char.charCodeAt(0) < 128);
    const limits = isAscii ? { single: 160, multipart: 153 } : { single: 70, multipart: 67 };
    const max_in_segment = text.length > limits.single ? limits.multipart : limits.single;
    const segments = Math.ceil(text.length / max_in_segment);
    return ok({
      text,
      encoding: isAscii ? "GSM-7" : "UCS-2",
      segments,
      septets_or_units: text.length,
      max_in_segment,
      cost: costOf(db, segments),
    });
  }),
  route("GET", "/notifications/spend", ({ db }) => {
    const { spent, spentByDay, spentOnCustomers } = noticesOf(db);
    const { today, month } = spent;
    const { price_per_segment, currency = "USD", daily_cap_segments: cap_segments } = orgOf(db).settings;
    return ok({
      today: {
        segments: today,
        cap_segments,
        customer_segments: spentOnCustomers.today,
        customer_cap_segments: orgOf(db).settings.customer_texts?.daily_cap_segments ?? 0,
        cost: costOf(db, today),
      },
      month: { segments: month, customer_segments: spentOnCustomers.month, cost: costOf(db, month) },
      days: spentByDay.map((segments, index) => ({
        date: ago((spentByDay.length - 1 - index) * MINUTES_PER_DAY).slice(0, 10),
        segments,
        cost: costOf(db, segments),
      })),
      price_per_segment: price_per_segment ? { amount: price_per_segment, currency } : null,
    });
  }),
  route("POST", "/notifications/test", ({ db, body }) => {
    const notices = noticesOf(db);
    return { status: 202, body: { event_id: notices.startTest(body.recipient_id as string | undefined) } };
  }),
  route("GET", "/notifications/test/{event_id}", ({ db, params }) => {
    const notices = noticesOf(db);
    const event_id = params.event_id ?? "";
    if (!notices.tests.has(event_id)) {
      return problem("test_not_found");
    }
    const deliveries = notices.deliveries.filter((delivery) => delivery.event_id === event_id);
    const done =
      deliveries.length > 0 && deliveries.every(({ step }) => !["queued", "sending", "sent"].includes(step));
    return ok({ event_id, done, deliveries, warnings: [] });
  }),
  route("GET", "/notifications/deliveries", ({ db, query }) => {
    if ((query.get("q") ?? "").length > 100) {
      return problem("long_search");
    }
    const rows = noticesOf(db).deliveries.filter((row) => matchesQuery(row, query));
    const limit = Number(query.get("limit") ?? PAGE_SIZE);
    const cursor = query.get("cursor");
    const from = cursor ? rows.findIndex(({ id }) => id === cursor) + 1 : 0;
    const deliveries = rows.slice(from, from + limit).map((row) => redactForRole(row, db));
    const last = deliveries.at(-1);
    return ok({ deliveries, next_cursor: last && from + limit < rows.length ? last.id : null });
  }),
  route("POST", "/notifications/deliveries/{id}/acknowledge", ({ db, params }) => {
    const delivery = noticesOf(db).deliveries.find(
      ({ id, state }) => id === params.id && state === "unknown",
    );
    if (!delivery) {
      return problem("delivery_not_found");
    }
    delivery.acknowledged_at = ago(0);
    return noContent;
  }),
  route("GET", "/blocked-numbers", ({ db }) =>
    ok({ numbers: [...db.blockedNumbers].map(([phone, blocked_at]) => ({ phone, blocked_at })) }),
  ),
  route("PUT", "/blocked-numbers/{number}", ({ db, params }) => {
    const number = parsePhone(decodeURIComponent(params.number ?? ""));
    if (typeof number === "string") {
      return problem("invalid_blocked_number");
    }
    db.blockedNumbers.set(number.e164, ago(0));
    return noContent;
  }),
  route("DELETE", "/blocked-numbers/{number}", ({ db, params }) => {
    db.blockedNumbers.delete(decodeURIComponent(params.number ?? ""));
    return noContent;
  }),
];

function matchesQuery(row: Schemas["Delivery"], query: URLSearchParams): boolean {
  const { step, kind, recipient, customer } = row;
  const { q = "", from, until, ...exact } = Object.fromEntries(query);
  const at = Date.parse(row.created_at);
  return (
    (!exact.step || step === exact.step) &&
    (!exact.kind || kind === exact.kind) &&
    (!exact.recipient_id || recipient?.id === exact.recipient_id) &&
    (!from || Date.parse(from) <= at) &&
    (!until || at < Date.parse(until)) &&
    [customer, recipient?.name].some((name = "") => name.toLowerCase().includes(q.toLowerCase()))
  );
}

function costOf(db: FakeDb, segments: number) {
  const { price_per_segment: price, currency = "USD" } = orgOf(db).settings;
  return price ? { amount: (Number(price) * segments).toFixed(4), currency } : null;
}

/** Hides message text and masks phone numbers for agents. */
function redactForRole<Row extends { recipient?: { phone: string } | null; attempts: object[] }>(
  row: Row,
  db: FakeDb,
): Row {
  if (db.me.role === "admin") {
    return row;
  }
  return {
    ...row,
    recipient: row.recipient && { ...row.recipient, phone: maskPhone(row.recipient.phone) },
    attempts: row.attempts.map((attempt) => ({ ...attempt, text: undefined })),
  };
}

function maskPhone(phone: string): string {
  return `+1••••••••${phone.slice(-2)}`;
}

/** Supports only US and UK numbers. */
function parsePhone(raw: string): { e164: string; national: string; country: string } | ProblemName {
  if (/[a-z]/i.test(raw)) {
    return "letters_in_phone";
  }
  const digits = raw.replace(/\D/g, "");
  const national = raw.trim().startsWith("+") ? digits.slice(1) : digits.replace(/^1(?=\d{10})/, "");
  if (digits.startsWith("44") && digits.length === 12) {
    return { e164: `+${digits}`, national: digits.slice(2), country: "GB" };
  }
  if (/^[2-9]\d{9}$/.test(national)) {
    return { e164: `+1${national}`, national, country: "US" };
  }
  return "invalid_phone";
}

function numberTaken() {
  return problem("number_taken");
}

function validateEmail({ email, email_when = "never" }: Record<string, unknown>) {
  const isValid = email ? String(email).includes("@") : email_when === "never";
  return isValid ? null : problem("invalid_recipient_email");
}
