import { Platform } from "react-native";
import { disk } from "./disk.ts";

interface Content {
  title?: string;
  data?: object;
}
type Shown = { request: { identifier: string; content: Content } };

const tapListeners = new Set<(response: { notification: Shown }) => void>();
let lastTap: { notification: Shown } | null = null;

/** The notification system, for tests to inspect and drive. The browser preview exposes it as `notificationCenter`. */
export const notificationCenter = {
  /** The user's answer to the permission prompt. */
  willAllow: true,
  token: "ExponentPushToken[preview]" as string | null,
  channels: new Map<string, object>(),
  scheduled: new Map<string, { content: Content; trigger: { date: number } }>(),
  shown: new Map<string, Content>(),
  setPermission: (permission: "granted" | "denied") => disk.write("permission", permission),
  tap(content: Content): void {
    const response = {
      notification: { request: { identifier: "tapped", content }, date: Math.random() },
    };
    lastTap = response;
    for (const listener of tapListeners) {
      listener(response);
    }
  },
};
Object.assign(globalThis, { notificationCenter });

const { channels, scheduled, shown } = notificationCenter;

export const AndroidImportance = { NONE: 2, LOW: 4, HIGH: 6, MAX: 7 };
export const AndroidAudioUsage = { ALARM: 4 };
export const SchedulableTriggerInputTypes = { DATE: "date" };

export const getPermissionsAsync = async () => ({
  granted: disk.entries.permission === "granted",
  canAskAgain: disk.entries.permission !== "denied",
});
export const requestPermissionsAsync = async () =>
  notificationCenter.setPermission(notificationCenter.willAllow ? "granted" : "denied");

export async function getExpoPushTokenAsync() {
  if (!notificationCenter.token) {
    throw new Error("no push credentials");
  }
  return { data: notificationCenter.token };
}
export async function unregisterForNotificationsAsync() {
  notificationCenter.token = null;
}

/** Android ignores `bypassDnd` until the user allows it, and never changes an existing channel. */
export const setNotificationChannelAsync = async (id: string, channel: object) =>
  channels.has(id) || channels.set(id, { ...channel, bypassDnd: false });
export const getNotificationChannelAsync = async (id: string) => channels.get(id) ?? null;

export const scheduleNotificationAsync = async (request: Shown["request"] & { trigger: { date: number } }) =>
  scheduled.set(request.identifier, request);
export const cancelScheduledNotificationAsync = async (id: string) => scheduled.delete(id);
export const cancelAllScheduledNotificationsAsync = async () => scheduled.clear();

export const getPresentedNotificationsAsync = async (): Promise<Shown[]> =>
  [...shown].map(([identifier, content]) => ({ request: { identifier, content } }));
export const dismissNotificationAsync = async (id: string) => shown.delete(id);
export const dismissAllNotificationsAsync = async () => shown.clear();

export const getLastNotificationResponse = () => lastTap;
export function clearLastNotificationResponse() {
  lastTap = null;
}
export function addNotificationResponseReceivedListener(
  listener: (response: { notification: Shown }) => void,
) {
  tapListeners.add(listener);
  return { remove: () => tapListeners.delete(listener) };
}

export const addNotificationReceivedListener = () => ({ remove() {} });
export const setBadgeCountAsync = async (count: number) =>
  Platform.OS === "android" && count === 0 && shown.clear();
export function setNotificationHandler() {}
