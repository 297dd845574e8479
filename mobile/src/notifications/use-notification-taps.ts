import { useRouter } from "expo-router";
import { useEffect } from "react";
import { Linking } from "react-native";
import { watchNotifications } from "../device/notifications.ts";
import { useSession } from "../session/provider.tsx";

const isId = (value: unknown): value is string => typeof value === "string" && /^[\da-f-]{36}$/.test(value);

/** Opens whatever a tapped notification is about, and tells the server that it arrived. */
export function useNotificationTaps(): void {
  const { server } = useSession();
  // The global `router` isn't ready when a tap launches the app.
  const router = useRouter();

  useEffect(
    () =>
      watchNotifications(({ chat, page, delivery, device }, wasTapped) => {
        if (isId(delivery) && isId(device)) {
          server.api.POST("/api/v1/me/push/shown", { body: { delivery, device } }).catch(() => undefined);
        }

        if (!wasTapped) {
          return;
        }

        if (router.canDismiss()) {
          router.dismissAll();
        }
        if (isId(chat)) {
          router.push(`/chat/${chat}`);
        } else if (typeof page === "string" && page.startsWith(`${server.origin}/`)) {
          void Linking.openURL(page);
        }
      }),
    [server, router],
  );
}
