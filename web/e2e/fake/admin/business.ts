/** The settings that the page of opening hours changes. */
import { officeOf } from "./office.ts";
import { ok, problem, route } from "./route.ts";

export const BUSINESS = [
  route("GET", "/notifications/settings", ({ desk }) => ok(officeOf(desk).settings)),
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
    return ok(office.settings);
  }),
];
