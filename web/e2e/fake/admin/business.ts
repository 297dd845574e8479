/** Fake business and notification settings endpoints. */
import type { Schemas } from "@deskbell/api-client/admin";
import { orgOf } from "./organization-state.ts";
import { ok, problem, route } from "./route-helpers.ts";

const ZONES: Readonly<Record<string, string>> = { DE: "Europe/Berlin", GB: "Europe/London" };

/** Adds the time zone derived from the other settings. */
function settingsResponse({ local_time_zone: _, ...settings }: Schemas["NotificationSettings"]) {
  const zone = settings.time_zone ?? settings.opening_hours?.time_zone ?? ZONES[settings.country ?? ""];
  return ok({ ...settings, ...(zone && { local_time_zone: zone }) });
}

export const BUSINESS_ROUTES = [
  route("GET", "/notifications/settings", ({ db }) => settingsResponse(orgOf(db).settings)),
  route("GET", "/notifications/default-urgent-keywords", () =>
    ok({ en: ["burst pipe", "flooding"], es: ["fuga de gas"] }),
  ),
  route("PUT", "/notifications/settings", ({ db, body }) => {
    const org = orgOf(db);
    if (body.version !== org.settings.version) {
      return problem("settings_changed");
    }
    if (!String(body.business_name).trim()) {
      return problem("empty_business_name");
    }
    const terms = (body as typeof org.settings).customer_texts?.terms_url;
    if (terms && !URL.canParse(terms)) {
      return problem("invalid_terms_url");
    }
    org.settings = { ...(body as typeof org.settings), version: org.settings.version + 1 };
    return settingsResponse(org.settings);
  }),
];
