/** The user's devices registered for push notifications. */
import { useMutation } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import { when } from "../notifications/log/when.ts";
import { type Alerts, type Device, useIsSilent } from "./data.ts";
import { remove, switchOff } from "./device.ts";
import styles from "./page.module.css";

export function Devices({ alerts }: { alerts: Alerts }) {
  const { devices } = alerts;
  const isSilent = useIsSilent(alerts);
  const { id } = useMe();
  const removing = useMutation({
    mutationFn: (device: Device) => (device.current ? switchOff(id, device) : remove(device)),
    onError: (error) => toastError("Couldn't remove device", error),
  });
  if (devices.length === 0) return null;
  const failing = devices.filter(({ failing_since }) => failing_since).length;
  const ringing =
    isSilent || failing === devices.length
      ? "None of your devices are getting push notifications"
      : failing > 0
        ? "Some devices aren't getting push notifications"
        : "Push notifications go to all of these devices";
  return (
    <Section
      title="Your devices"
      anchor="devices"
      text={`${ringing}. Logging out of a device turns off its notifications.`}
    >
      <ul className="lines">
        {devices.map((device) => (
          <li key={device.id} className="flush">
            <span className={styles.what}>
              <span>
                <bdi>{device.name}</bdi>
                {device.current && " (this device)"}
              </span>
              <Lately device={device} />
            </span>
            <Button look="grey" busy={removing.isPending} onClick={() => removing.mutate(device)}>
              Remove <span className="unseen">{device.name}</span>
            </Button>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Lately({ device: { failing_since, shown_at } }: { device: Device }) {
  const now = Date.now();
  if (failing_since)
    return (
      <small className={styles.failing}>
        Unreachable since {when(failing_since, now)}. Turn push notifications off and back on for this device.
      </small>
    );
  return <small>{shown_at ? `Last notified ${when(shown_at, now)}` : "No notifications yet"}</small>;
}
