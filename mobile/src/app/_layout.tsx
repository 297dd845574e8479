import { setCountry } from "@deskbell/core/time/locale.ts";
import { Slot } from "expo-router";
import { StatusBar } from "expo-status-bar";
import { LoginProvider } from "../account/provider.tsx";

setCountry(/-([A-Z]{2})\b/.exec(new Intl.DateTimeFormat().resolvedOptions().locale)?.[1]);

export default function RootLayout() {
  return (
    <LoginProvider>
      <StatusBar style="auto" />
      <Slot />
    </LoginProvider>
  );
}
