import { Linking } from "react-native";
import { LogOut } from "../../notifications/log-out.tsx";
import { PushSettings } from "../../notifications/push-settings.tsx";
import { useSession } from "../../session/provider.tsx";
import { Button, ButtonRow } from "../../ui/button.tsx";
import { Header, Page, Screen, Section } from "../../ui/screen.tsx";

const ADMIN_PAGES = [
  ["My notifications", "/phone"],
  ["Reports", "/reports"],
  ["Settings", "/business"],
] as const;

export default function NotificationsScreen() {
  const { origin, email } = useSession().account;
  return (
    <Screen>
      <Header hasBack title="Notifications" />
      <Page>
        <PushSettings />
        <Section title="Admin panel" text="Quiet hours, reports, and settings open in your browser.">
          <ButtonRow>
            {ADMIN_PAGES.map(([label, path]) => (
              <Button key={path} label={label} onPress={() => Linking.openURL(origin + path)} />
            ))}
          </ButtonRow>
        </Section>
        <Section title="Account" text={`Logged in to ${new URL(origin).host} as ${email}.`}>
          <LogOut />
        </Section>
      </Page>
    </Screen>
  );
}
