/** Fake endpoints for the current user's push devices and test notification. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Desk } from "./desk.ts";
import { noticesOf } from "./notices.ts";
import { nothing, ok, problem, route } from "./route.ts";

type Device = Schemas["Alerts"]["devices"][number];

export const newKey = () => Buffer.concat([Buffer.of(4), randomBytes(64)]).toString("base64url");

class Alerts {
  publicKey: string | null = newKey();
  devices: Device[] = [];
  /** Every subscription received. */
  subscriptions: Record<string, unknown>[] = [];
  shown: Record<string, unknown>[] = [];
  textAfterS = 0;

  device(name: string, rest: Partial<Device> = {}): Device {
    const device = { id: randomUUID(), name, created_at: ago(0), current: false, ...rest };
    this.devices.push(device);
    return device;
  }
}

const desks = new WeakMap<Desk, Alerts>();

export function alertsOf(desk: Desk): Alerts {
  const alerts = desks.get(desk) ?? new Alerts();
  desks.set(desk, alerts);
  return alerts;
}

const ownOf = (desk: Desk) => noticesOf(desk).recipients.find(({ user_id }) => user_id === desk.me.id);
const noRecipient = () => problem(409, "no_recipient", "ask an administrator to link your number");

function view(desk: Desk): Schemas["Alerts"] {
  const { publicKey, devices, textAfterS } = alertsOf(desk);
  const own = ownOf(desk);
  return {
    public_key: publicKey,
    off_because: publicKey ? null : "PUBLIC_ADMIN_URL is no https address.",
    company_number: noticesOf(desk).companyNumber,
    recipient: own
      ? {
          id: own.id,
          name: own.name,
          phone: `+1…${own.phone.slice(-2)}`,
          verified: own.verified,
          text_after_s: textAfterS,
          quiet_hours: own.quiet_hours ?? null,
        }
      : null,
    devices,
  };
}

export const ALERTS = [
  route("GET", "/me/alerts", ({ desk }) => ok(view(desk))),
  route("PATCH", "/me/alerts", ({ desk, body: { text_after_s, ...rest } }) => {
    const own = ownOf(desk);
    if (!own) return noRecipient();
    if (typeof text_after_s === "number") alertsOf(desk).textAfterS = text_after_s;
    Object.assign(own, rest);
    return ok(view(desk));
  }),
  route("PUT", "/me/alerts/device", ({ desk, body }) => {
    const alerts = alertsOf(desk);
    if (Object.keys(body).join() !== "endpoint,keys") return problem(422, "invalid_body", "unknown field");
    alerts.subscriptions.push(body);
    return ok(
      alerts.devices.find(({ current }) => current) ?? alerts.device("Android phone", { current: true }),
    );
  }),
  route("DELETE", "/me/alerts/devices/{id}", ({ desk, params }) => {
    const alerts = alertsOf(desk);
    alerts.devices = alerts.devices.filter(({ id }) => id !== params.id);
    return nothing;
  }),
  // Ignores the requested delay, because the test delivers the push itself.
  route("POST", "/me/alerts/test", ({ desk }) =>
    ownOf(desk) ? { status: 202, body: { event_id: randomUUID(), due_at: ago(0) } } : noRecipient(),
  ),
  route("POST", "/me/alerts/shown", ({ desk, body }) => {
    const { devices, shown } = alertsOf(desk);
    shown.push(body);
    for (const device of devices) if (device.id === body.device) device.shown_at = ago(0);
    return nothing;
  }),
];
