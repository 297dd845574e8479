/** The phone's notification system. */
import Constants from "expo-constants";
import * as Notifications from "expo-notifications";
import { Linking, Platform } from "react-native";
import { Table } from "./table.ts";

const TOKEN_TIMEOUT_MS = 15_000;
const TAPS_MAX = 200;

/** Notifications can be forged with the device's token, so check these before using them. */
export type NotificationData = Partial<Record<"chat" | "page" | "delivery" | "device", unknown>>;

const dataOf = ({ request }: Notifications.Notification): NotificationData => request.content.data ?? {};

Notifications.setNotificationHandler({
  handleNotification: async () => ({
    shouldShowBanner: true,
    shouldShowList: true,
    shouldPlaySound: true,
    shouldSetBadge: true,
  }),
});

/** The server uses these IDs. Once a channel exists, only the user can change its sound. */
async function createChannels(): Promise<void> {
  if (Platform.OS !== "android") {
    return;
  }
  const { AndroidImportance, AndroidAudioUsage, setNotificationChannelAsync: create } = Notifications;
  await create("urgent", {
    name: "Urgent chats",
    importance: AndroidImportance.MAX,
    sound: "urgent.wav",
    audioAttributes: { usage: AndroidAudioUsage.ALARM },
    enableVibrate: true,
    vibrationPattern: [0, 800, 300, 800, 300, 800],
    bypassDnd: true,
  });
  await create("chats", { name: "Chats", importance: AndroidImportance.HIGH, enableVibrate: true });
  await create("updates", { name: "Updates", importance: AndroidImportance.LOW, sound: null });
}

export async function getPermission(): Promise<"granted" | "askable" | "denied"> {
  await createChannels();
  const { granted, canAskAgain } = await Notifications.getPermissionsAsync();
  if (granted) {
    return "granted";
  }
  return canAskAgain ? "askable" : "denied";
}

export const requestPermission = () => Notifications.requestPermissionsAsync();

/** Null if Expo is unreachable, or this build lacks push credentials. */
export function getPushToken(): Promise<string | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), TOKEN_TIMEOUT_MS);
    Notifications.getExpoPushTokenAsync()
      .then(({ data }) => resolve(data))
      .catch(() => resolve(null))
      .finally(() => clearTimeout(timer));
  });
}

/** Null on an iPhone, which doesn't report whether Time Sensitive notifications are allowed. */
export async function overridesDoNotDisturb(): Promise<boolean | null> {
  if (Platform.OS !== "android") {
    return null;
  }
  const channel = await Notifications.getNotificationChannelAsync("urgent");
  return !!channel?.bypassDnd && channel.importance > Notifications.AndroidImportance.NONE;
}

export function openUrgentSettings(): Promise<void> {
  if (Platform.OS !== "android") {
    return Linking.openSettings();
  }
  return Linking.sendIntent("android.settings.CHANNEL_NOTIFICATION_SETTINGS", [
    { key: "android.provider.extra.APP_PACKAGE", value: Constants.expoConfig?.android?.package ?? "" },
    { key: "android.provider.extra.CHANNEL_ID", value: "urgent" },
  ]).catch(() => Linking.openSettings());
}

let lastChange: Promise<unknown> = Promise.resolve();

/** Applies changes in order, so a cancellation can't overtake its reminder. Failures are ignored. */
function inOrder(change: () => Promise<unknown>): void {
  lastChange = lastChange.then(change).catch(() => undefined);
}

/** Replaces any reminder with the same ID. */
export function scheduleReminder(
  identifier: string,
  at: number,
  content: { title: string; body: string; data?: NotificationData },
): void {
  const trigger = {
    type: Notifications.SchedulableTriggerInputTypes.DATE,
    date: at,
    channelId: "chats",
  } as const;
  inOrder(() =>
    Notifications.scheduleNotificationAsync({ identifier, trigger, content: { ...content, sound: true } }),
  );
}

export function cancelReminder(identifier: string): void {
  inOrder(() => Notifications.cancelScheduledNotificationAsync(identifier));
  inOrder(() => Notifications.dismissNotificationAsync(identifier));
}

export function dismissChatNotifications(chat: string): void {
  inOrder(async () => {
    // One that Android displayed in the background has no data, but its ID includes the tag.
    for (const shown of await Notifications.getPresentedNotificationsAsync()) {
      if (dataOf(shown).chat === chat || shown.request.identifier.includes(`chat-${chat}`)) {
        await Notifications.dismissNotificationAsync(shown.request.identifier);
      }
    }
  });
}

/** On Android, a count of 0 would dismiss every notification. */
export function setBadge(count: number): void {
  if (Platform.OS === "ios") {
    inOrder(() => Notifications.setBadgeCountAsync(count));
  }
}

export function clearNotifications(): void {
  inOrder(Notifications.cancelAllScheduledNotificationsAsync);
  inOrder(Notifications.dismissAllNotificationsAsync);
  setBadge(0);
}

/** Invalidates this phone's token with Apple or Google. */
export const revokePushToken = () => inOrder(Notifications.unregisterForNotificationsAsync);

/** Android repeats the tap that launched the app whenever it restores the app. */
function isNewTap(notification: Notifications.Notification): boolean {
  const table = new Table<string[]>("taps:");
  const id = String(
    dataOf(notification).delivery ?? `${notification.request.identifier} ${notification.date}`,
  );
  const recent = table.get("recent") ?? [];
  if (recent.includes(id)) {
    return false;
  }
  table.set("recent", [id, ...recent].slice(0, TAPS_MAX));
  return true;
}

/**
 * Includes the tap that launched the app. `useLastNotificationResponse` won't do, because it ignores a repeated ID and
 * a chat's notifications share one. Returns an unsubscribe function.
 */
export function watchNotifications(
  listener: (data: NotificationData, wasTapped: boolean) => void,
): () => void {
  const onTap = ({ notification }: Notifications.NotificationResponse) => {
    Notifications.clearLastNotificationResponse();
    if (isNewTap(notification)) {
      listener(dataOf(notification), true);
    }
  };

  const launchedBy = Notifications.getLastNotificationResponse();
  if (launchedBy) {
    onTap(launchedBy);
  }

  const subscriptions = [
    Notifications.addNotificationResponseReceivedListener(onTap),
    Notifications.addNotificationReceivedListener((notification) => listener(dataOf(notification), false)),
  ];
  return () => {
    for (const subscription of subscriptions) {
      subscription.remove();
    }
  };
}
