/** Runs on every page to sync the push subscription, handle notification clicks, and show the opt-in prompt. */
import { useQuery } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { useEffect } from "react";
import { queries } from "../../app/queries.ts";
import { useMe } from "../../app/session.ts";
import { countsQuery } from "../../conversations/queries.ts";
import { comeBack } from "../../ui/attention.ts";
import { toast } from "../../ui/toast.tsx";
import { alertsQuery, thisDevice } from "./data.ts";
import { keepUp } from "./device.ts";
import { useHere } from "./here.ts";
import { platform } from "./platform.ts";
import { AlertQuestion } from "./question.tsx";

export default function AlertKeeper() {
  useComparison(useMe().id);
  useRefusal(useMe().id);
  useTaps();
  return <AlertQuestion />;
}

function useComparison(userId: string): void {
  const router = useRouter();
  useEffect(() => {
    const sayEnded = () =>
      toast({
        title: "Push notifications are off on this device",
        text: "Turn them back on to be notified here.",
        action: { label: "My notifications", run: () => void router.navigate({ to: "/phone" }) },
        // Phones have a persistent card above the chat list instead.
        ...(platform() === "computer" && { timeoutMs: 0 }),
      });
    const look = () => {
      if (document.visibilityState !== "visible") return;
      // Failures are retried when the page next becomes visible. Texts still go out meanwhile.
      keepUp(userId).then(
        (hasEnded) => hasEnded && sayEnded(),
        () => undefined,
      );
      // A push may have left a stale count on the app badge.
      const counts = queries.getQueryData(countsQuery.queryKey);
      if (counts) navigator.setAppBadge?.(counts.waiting).catch(() => undefined);
    };
    look();
    // Preload now, before an upgrade removes this release's chunk.
    import("./notify.ts").catch(() => undefined);
    document.addEventListener("visibilitychange", look);
    addEventListener("online", look);
    return () => {
      document.removeEventListener("visibilitychange", look);
      removeEventListener("online", look);
    };
  }, [router, userId]);
}

/** Desktop only. Phones show this warning in the card above the chat list. */
function useRefusal(userId: string): void {
  const router = useRouter();
  const enabled = useHere(userId).wish?.on === true && platform() === "computer";
  const { data: alerts } = useQuery({ ...alertsQuery, enabled });
  const isRefused = enabled && Boolean(alerts?.public_key && thisDevice(alerts)?.failing_since);
  useEffect(() => {
    if (!isRefused) return;
    return toast({
      title: "Push notifications aren't reaching this device",
      text: "Turn them off and back on.",
      action: { label: "My notifications", run: () => void router.navigate({ to: "/phone" }) },
      timeoutMs: 0,
    });
  }, [router, isRefused]);
}

function useTaps(): void {
  const router = useRouter();
  useEffect(() => {
    const go = async ({ data, ports }: MessageEvent<{ open?: unknown } | null>) => {
      if (typeof data?.open !== "string") return;
      ports[0]?.postMessage("going");
      await router.navigate({ href: data.open });
      comeBack();
    };
    navigator.serviceWorker?.addEventListener("message", go);
    return () => navigator.serviceWorker?.removeEventListener("message", go);
  }, [router]);
}
