/** Reads setup progress from the settings, so a skipped step never counts as complete. */
import { useQuery } from "@tanstack/react-query";
import { isText } from "../notifications/channel.ts";
import { recipientsQuery, sendersQuery, settingsQuery, testQuery } from "../notifications/queries.ts";
import { useTestNotification } from "../notifications/send-test/use-test-notification.ts";
import { routingQuery } from "../on-call/queries.ts";
import { installationsQuery } from "../widget-settings/queries.ts";
import { hasNightSettings } from "./night.ts";
import type { Progress } from "./steps.ts";

/** Returns `undefined` while loading. */
export function useProgress(isLoggedIn: boolean): Progress | undefined {
  const options = { enabled: isLoggedIn };
  const settings = useQuery({ ...settingsQuery, ...options }).data;
  const routing = useQuery({ ...routingQuery, ...options }).data?.routing;
  const recipients = useQuery({ ...recipientsQuery, ...options }).data;
  const senders = useQuery({ ...sendersQuery, ...options }).data;
  const websites = useQuery({ ...installationsQuery, ...options }).data?.installations;
  const { last } = useTestNotification();
  const test = useQuery({ ...testQuery(last?.eventId ?? "", last?.startedAt ?? 0), enabled: last !== null });

  if (isLoggedIn && !(settings && routing && recipients && senders)) {
    return undefined;
  }

  const texts = settings?.customer_texts;
  // The country isn't known until the account exists, and it's better to drop a step then than to add one.
  const needsTerms = !settings || (settings.needs_text_terms && texts?.enabled);

  return {
    account: isLoggedIn,
    phone: Boolean(recipients?.length),
    hours: Boolean(settings && routing && hasNightSettings(settings, routing)),
    terms: needsTerms ? Boolean(texts?.terms_url && texts.privacy_url) : undefined,
    twilio: Boolean(senders?.can_text),
    test: Boolean(test.data?.deliveries.some((sent) => isText(sent) && sent.step === "delivered")),
    website: Boolean(websites?.length),
  };
}
