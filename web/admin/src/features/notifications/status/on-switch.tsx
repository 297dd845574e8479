/** Turns all notifications on or off. Saves immediately, without the save bar. */
import { Switch } from "../../../ui/switch.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { useSave } from "../settings/save.ts";

export function OnSwitch({ isOn, readOnly }: { isOn: boolean; readOnly: boolean }) {
  const saving = useSave();
  const shown = saving.isPending ? saving.variables.change.enabled === true : isOn;
  const turn = (enabled: boolean) =>
    saving
      .mutateAsync({ change: { enabled } })
      .catch((error) => toastError(`Couldn't turn ${enabled ? "on" : "off"} notifications`, error));
  return (
    <Switch
      label={shown ? "Notifications on" : "Notifications off"}
      checked={shown}
      disabled={readOnly}
      onChange={turn}
    />
  );
}
