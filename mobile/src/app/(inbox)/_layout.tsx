import { Redirect, Stack } from "expo-router";
import { useLogin } from "../../account/provider.tsx";
import { useNotificationTaps } from "../../notifications/use-notification-taps.ts";
import { SessionProvider } from "../../session/provider.tsx";

export const unstable_settings = { anchor: "index" };

export default function InboxLayout() {
  const { login } = useLogin();
  if (login?.status !== "active") {
    return <Redirect href="/log-in" />;
  }
  return (
    <SessionProvider account={login.account}>
      <Screens />
    </SessionProvider>
  );
}

function Screens() {
  useNotificationTaps();
  return <Stack screenOptions={{ headerShown: false }} />;
}
