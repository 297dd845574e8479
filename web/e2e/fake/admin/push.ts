/** Fake endpoints for the current user's push devices and test notification. */
import { randomBytes, randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { ago, type Desk } from "./chat-state.ts";
import { noticesOf } from "./notice-state.ts";
import { noContent, ok, problem, route } from "./route-helpers.ts";

type Device = Schemas["Alerts"]["devices"][number];

export const generatePublicKey = () => Buffer.concat([Buffer.of(4), randomBytes(64)]).toString("base64url");

class PushState {
  publicKey: string | null = generatePublicKey();
  devices: Device[] = [];
  /** Every subscription received. */
  subscriptions: Record<string, unknown>[] = [];
  shown: Record<string, unknown>[] = [];
  textAfterS = 0;

  addDevice(name: string, rest: Partial<Device> = {}): Device {
    const device = { id: randomUUID(), name, created_at: ago(0), current: false, ...rest };
    this.devices.push(device);
    return device;
  }
}

const STATES = new WeakMap<Desk, PushState>();

export function pushStateOf(desk: Desk): PushState {
  const state = STATES.get(desk) ?? new PushState();
  STATES.set(desk, state);
  return state;
}

const findOwnRecipient = (desk: Desk) =>
  noticesOf(desk).recipients.find(({ user_id }) => user_id === desk.me.id);
const noRecipient = () => problem(409, "no_recipient", "ask an administrator to link your number");

function toResponse(desk: Desk): Schemas["Alerts"] {
  const { publicKey, devices, textAfterS } = pushStateOf(desk);
  const own = findOwnRecipient(desk);
  return {
    public_key: publicKey,
    off_because: publicKey ? null : "PUBLIC_ADMIN_URL is no https address.",
    company_number: noticesOf(desk).businessNumber,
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

export const PUSH_ROUTES = [
  route("GET", "/me/alerts", ({ desk }) => ok(toResponse(desk))),
  route("PATCH", "/me/alerts", ({ desk, body: { text_after_s, ...rest } }) => {
    const own = findOwnRecipient(desk);
    if (!own) return noRecipient();
    if (typeof text_after_s === "number") pushStateOf(desk).textAfterS = text_after_s;
    Object.assign(own, rest);
    return ok(toResponse(desk));
  }),
  route("PUT", "/me/alerts/device", ({ desk, body }) => {
    const state = pushStateOf(desk);
    if (Object.keys(body).join() !== "endpoint,keys") return problem(422, "invalid_body", "unknown field");
    state.subscriptions.push(body);
    return ok(
      state.devices.find(({ current }) => current) ?? state.addDevice("Android phone", { current: true }),
    );
  }),
  route("DELETE", "/me/alerts/devices/{id}", ({ desk, params }) => {
    const state = pushStateOf(desk);
    state.devices = state.devices.filter(({ id }) => id !== params.id);
    return noContent;
  }),
  // Ignores the requested delay, because the test delivers the push itself.
  route("POST", "/me/alerts/test", ({ desk }) =>
    findOwnRecipient(desk)
      ? { status: 202, body: { event_id: randomUUID(), due_at: ago(0) } }
      : noRecipient(),
  ),
  route("POST", "/me/alerts/shown", ({ desk, body }) => {
    const { devices, shown } = pushStateOf(desk);
    shown.push(body);
    for (const device of devices) if (device.id === body.device) device.shown_at = ago(0);
    return noContent;
  }),
];
