/** Turns all notifications on or off. Saves immediately, without the save bar. */

import { useSaveEdit } from "../../../settings/save.ts";
import { Switch } from "../../../ui/switch.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { settingsModel } from "../settings/merge-and-save.ts";

export function NotificationsSwitch({ isOn, readOnly }: { isOn: boolean; readOnly: boolean }) {
  const mutation = useSaveEdit(settingsModel);
  const checked = mutation.isPending ? mutation.variables.change.enabled === true : isOn;
  const setEnabled = (enabled: boolean) =>
    mutation
      .mutateAsync({ base: { enabled: !enabled }, change: { enabled } })
      .catch((error) => toastError(`Couldn't turn ${enabled ? "on" : "off"} notifications`, error));
  return (
    <Switch
      label={checked ? "Notifications on" : "Notifications off"}
      checked={checked}
      disabled={readOnly}
      onChange={setEnabled}
    />
  );
}
