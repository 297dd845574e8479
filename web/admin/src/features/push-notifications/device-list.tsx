/** The user's devices registered for push notifications. */

import { formatLogTime } from "@deskbell/core/time/format.ts";
import { useMutation } from "@tanstack/react-query";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { toastError } from "../../ui/toast.tsx";
import styles from "./page.module.css";
import { type Device, type PushSettings, useIsPushSuppressed } from "./queries.ts";
import { disablePush, removeDevice } from "./subscription.ts";

export function DeviceList({ pushSettings }: { pushSettings: PushSettings }) {
  const { devices } = pushSettings;
  const isSuppressed = useIsPushSuppressed(pushSettings);
  const { id } = useMe();
  const removing = useMutation({
    mutationFn: (device: Device) => (device.current ? disablePush(id, device) : removeDevice(device)),
    onError: (error) => toastError("Couldn't remove device", error),
  });

  if (devices.length === 0) {
    return null;
  }

  const failing = devices.filter(({ failing_since }) => failing_since).length;
  const statusText = describeDelivery(isSuppressed, failing, devices.length);

  return (
    <Section
      title="Your devices"
      anchor="devices"
      text={`${statusText}. Logging out of a device turns off its notifications.`}
    >
      <ul className="lines">
        {devices.map((device) => (
          <li key={device.id} className="flush">
            <span className="row-text">
              <span>
                <bdi>{device.name}</bdi>
                {device.current && " (this device)"}
              </span>
              <DeviceStatus device={device} />
            </span>
            <Button variant="gray" busy={removing.isPending} onClick={() => removing.mutate(device)}>
              Remove <span className="unseen">{device.name}</span>
            </Button>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function describeDelivery(isSuppressed: boolean, failing: number, total: number): string {
  if (isSuppressed || failing === total) {
    return "None of your devices are getting push notifications";
  }
  if (failing > 0) {
    return "Some devices aren't getting push notifications";
  }
  return "Push notifications go to all of these devices";
}

function DeviceStatus({ device: { failing_since, shown_at } }: { device: Device }) {
  const now = Date.now();
  if (failing_since) {
    return (
      <small className={styles.failing}>
        Unreachable since {formatLogTime(failing_since, now)}. Turn push notifications off and back on for
        this device.
      </small>
    );
  }
  return <small>{shown_at ? `Last notified ${formatLogTime(shown_at, now)}` : "No notifications yet"}</small>;
}
