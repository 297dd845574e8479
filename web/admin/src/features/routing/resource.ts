/** Saves the routing settings. */

import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import type { SettingsResource } from "../../settings/save.ts";
import { settingsQuery } from "../notifications/queries.ts";
import { onCallQuery, routingQuery } from "../on-call/queries.ts";
import type { StoredRouting } from "./types.ts";

export const routingResource: SettingsResource<StoredRouting> = {
  query: routingQuery,
  // The form sets who is on call now, so the server must not preserve the current shift.
  put: ({ version, routing }) =>
    unwrap<StoredRouting>(
      api.PUT("/api/v1/routing", { body: { version, routing, keep_current_shift: false } }),
    ),
  onSaved: () => {
    void queryClient.invalidateQueries({ queryKey: onCallQuery.queryKey });
    // Notification settings share the routing's version.
    void queryClient.invalidateQueries({ queryKey: settingsQuery.queryKey });
  },
};
