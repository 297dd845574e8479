/** How notification and business settings are merged and saved. */

import { setCountry } from "@deskbell/core/time/locale.ts";
import { api, unwrap } from "../../../api/client.ts";
import { queryClient } from "../../../app/query-client.ts";
import type { SettingsModel } from "../../../settings/save.ts";
import { settingsQuery } from "../queries.ts";
import type { Settings, SettingsValues } from "../types.ts";
import { FIELD_LABELS, formatFieldValue } from "./field-labels.ts";

export const settingsModel: SettingsModel<Settings, SettingsValues> = {
  resource: {
    query: settingsQuery,
    put: (body) => unwrap<Settings>(api.PUT("/api/v1/notifications/settings", { body })),
    onSaved: ({ country }) => {
      setCountry(country);
      for (const key of ["spend", "site", "business"]) {
        void queryClient.invalidateQueries({ queryKey: [key] });
      }
    },
  },
  read: (stored) => stored,
  write: (stored, change) => ({ ...stored, ...change }),
  labels: FIELD_LABELS,
  format: formatFieldValue,
};
