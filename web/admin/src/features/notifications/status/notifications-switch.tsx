/** Turns all notifications on or off. Saves immediately, without the save bar. */
import { Switch } from "../../../ui/switch.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { useSaveSettings } from "../settings/save.ts";

export function NotificationsSwitch({ isOn, readOnly }: { isOn: boolean; readOnly: boolean }) {
  const mutation = useSaveSettings();
  const checked = mutation.isPending ? mutation.variables.change.enabled === true : isOn;
  const setEnabled = (enabled: boolean) =>
    mutation
      .mutateAsync({ change: { enabled } })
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
