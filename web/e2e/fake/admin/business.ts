/** Fake business and notification settings endpoints. */
import type { Schemas } from "@deskbell/api-client/admin";
import { officeOf } from "./office.ts";
import { ok, problem, route } from "./route.ts";

const ZONES: Readonly<Record<string, string>> = { DE: "Europe/Berlin", GB: "Europe/London" };

/** Adds the time zone derived from the other settings. */
function answered({ local_time_zone: _, ...settings }: Schemas["NotificationSettings"]) {
  const zone = settings.time_zone ?? settings.opening_hours?.time_zone ?? ZONES[settings.country ?? ""];
  return ok({ ...settings, ...(zone && { local_time_zone: zone }) });
}

export const BUSINESS = [
  route("GET", "/notifications/settings", ({ desk }) => answered(officeOf(desk).settings)),
  route("GET", "/notifications/default-urgent-words", () =>
    ok({ en: ["burst pipe", "flooding"], es: ["fuga de gas"] }),
  ),
  route("PUT", "/notifications/settings", ({ desk, body }) => {
    const office = officeOf(desk);
    if (body.version !== office.settings.version)
      return problem(409, "settings_changed", "somebody has changed the settings meanwhile");
    if (!String(body.business_name).trim())
      return problem(422, "invalid_body", "must be 1 to 60 characters", "/business_name");
    const terms = (body as typeof office.settings).customer_texts?.terms_url;
    if (terms && !URL.canParse(terms))
      return problem(422, "invalid_body", "must be a web address", "/customer_texts/terms_url");
    office.settings = { ...(body as typeof office.settings), version: office.settings.version + 1 };
    return answered(office.settings);
  }),
];
