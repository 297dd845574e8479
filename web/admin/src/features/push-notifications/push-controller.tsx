/** Runs on every page to sync the push subscription, handle notification clicks, and show the opt-in prompt. */
import { useQuery } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { useEffect } from "react";
import { queryClient } from "../../app/query-client.ts";
import { useMe } from "../../app/session.ts";
import { waitingCountQuery } from "../../conversations/queries.ts";
import { markUserActive } from "../../ui/idle-detection.ts";
import { toast } from "../../ui/toast.tsx";
import { platform } from "./platform.ts";
import { usePushStatus } from "./preference.ts";
import { PushPrompt } from "./push-prompt.tsx";
import { currentDevice, pushSettingsQuery } from "./queries.ts";
import { syncSubscription } from "./subscription.ts";

export default function PushController() {
  useSubscriptionSync(useMe().id);
  useFailureToast(useMe().id);
  useNotificationClicks();
  return <PushPrompt />;
}

function useSubscriptionSync(userId: string): void {
  const router = useRouter();
  useEffect(() => {
    const showDisabledToast = () =>
      toast({
        title: "Push notifications are off on this device",
        text: "Turn them back on to be notified here.",
        action: { label: "My notifications", run: () => void router.navigate({ to: "/phone" }) },
        // Phones have a persistent card above the chat list instead.
        ...(platform() === "computer" && { timeoutMs: 0 }),
      });

    const sync = () => {
      if (document.visibilityState !== "visible") {
        return;
      }

      // Failures are retried when the page next becomes visible. Texts still go out meanwhile.
      syncSubscription(userId).then(
        (hasEnded) => hasEnded && showDisabledToast(),
        () => undefined,
      );

      // A push may have left a stale count on the app badge.
      const waiting = queryClient.getQueryData(waitingCountQuery.queryKey);
      if (waiting !== undefined) {
        navigator.setAppBadge?.(waiting).catch(() => undefined);
      }
    };

    sync();
    // Preload now, before an upgrade removes this release's chunk.
    import("./local-notification.ts").catch(() => undefined);

    document.addEventListener("visibilitychange", sync);
    addEventListener("online", sync);
    return () => {
      document.removeEventListener("visibilitychange", sync);
      removeEventListener("online", sync);
    };
  }, [router, userId]);
}

/** Desktop only. Phones show this warning in the card above the chat list. */
function useFailureToast(userId: string): void {
  const router = useRouter();
  const enabled = usePushStatus(userId).preference?.on === true && platform() === "computer";
  const { data: pushSettings } = useQuery({ ...pushSettingsQuery, enabled });
  const isFailing =
    enabled && Boolean(pushSettings?.public_key && currentDevice(pushSettings)?.failing_since);

  useEffect(() => {
    if (!isFailing) {
      return;
    }
    return toast({
      title: "Push notifications aren't reaching this device",
      text: "Turn them off and back on.",
      action: { label: "My notifications", run: () => void router.navigate({ to: "/phone" }) },
      timeoutMs: 0,
    });
  }, [router, isFailing]);
}

function useNotificationClicks(): void {
  const router = useRouter();
  useEffect(() => {
    const onMessage = async ({ data, ports }: MessageEvent<{ open?: unknown } | null>) => {
      if (typeof data?.open !== "string") {
        return;
      }
      ports[0]?.postMessage("going");
      await router.navigate({ href: data.open });
      markUserActive();
    };
    navigator.serviceWorker?.addEventListener("message", onMessage);
    return () => navigator.serviceWorker?.removeEventListener("message", onMessage);
  }, [router]);
}
