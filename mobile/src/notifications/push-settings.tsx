import { useMutation, useQuery } from "@tanstack/react-query";
import { ActivityIndicator, Linking, Switch, View } from "react-native";
import { openUrgentSettings, requestPermission } from "../device/notifications.ts";
import { useSession } from "../session/provider.tsx";
import { Button, ButtonRow } from "../ui/button.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { Section } from "../ui/screen.tsx";
import { Text } from "../ui/text.tsx";
import { useColors } from "../ui/theme.ts";
import { isPushOn, type PushStatus, pushStatusQuery, syncPush } from "./push-status.ts";

/** Time to lock the phone. */
const TEST_DELAY_S = 10;

export function PushSettings() {
  const { server } = useSession();
  const { data: status, error, refetch } = useQuery({ ...pushStatusQuery(server), staleTime: 0 });
  const retry = <Button label="Try again" onPress={() => refetch()} />;
  if (!status) return error ? <ErrorNotice error={error}>{retry}</ErrorNotice> : <ActivityIndicator />;
  const turnOn = () => requestPermission().finally(() => refetch());
  return (
    <>
      <ErrorNotice error={error}>{retry}</ErrorNotice>
      {status.problem && <Notice tone="warning" text={status.problem} />}
      {isPushOn(status) && <Notice tone="good" text={`Notifications are on. ${describeTexts(status)}`} />}
      {status.permission === "askable" && (
        <Section title="Notifications are off" text="Get notified of new chats, even when the app is closed.">
          <Button variant="primary" label="Turn on notifications" onPress={turnOn} />
        </Section>
      )}
      {status.permission === "denied" && (
        <Section
          title="Notifications are blocked"
          text="Allow notifications for Deskbell in your phone's settings."
        >
          <Button variant="primary" label="Open settings" onPress={() => Linking.openSettings()} />
        </Section>
      )}
      {status.previews !== null && (
        <>
          <UrgentChats status={status} />
          <Previews isOn={status.previews} />
        </>
      )}
    </>
  );
}

function describeTexts({ textAfterS }: PushStatus): string {
  if (textAfterS === 0) return "They don't delay your texts.";
  return `Non-urgent texts wait ${textAfterS} seconds, in case you open the chat first.`;
}

function UrgentChats({ status: { overridesDoNotDisturb } }: { status: PushStatus }) {
  const { api } = useSession().server;
  const test = useMutation({
    mutationFn: () => api.POST("/api/v1/me/push/test", { body: { in_s: TEST_DELAY_S, urgent: true } }),
  });
  const advice =
    overridesDoNotDisturb === null
      ? "To hear them during Focus, allow Time Sensitive notifications. Silent mode still mutes them."
      : overridesDoNotDisturb
        ? "They play at alarm volume and override Do Not Disturb."
        : "To hear them at night, turn on Override Do Not Disturb in your phone's settings.";
  return (
    <Section title="Urgent chats" text={`${advice} A phone call is the most reliable way to wake up.`}>
      <ButtonRow>
        <Button
          variant="primary"
          label="Send urgent test"
          busy={test.isPending}
          onPress={() => test.mutate()}
        />
        <Button label="Open settings" onPress={openUrgentSettings} />
      </ButtonRow>
      {test.isSuccess && (
        <Notice
          text={`We'll send it in ${TEST_DELAY_S} seconds. Turn on Do Not Disturb and lock your phone.`}
        />
      )}
      <ErrorNotice error={test.error} />
    </Section>
  );
}

function Previews({ isOn }: { isOn: boolean }) {
  const { server, queries } = useSession();
  const { accent, lineStrong } = useColors();
  const { mutate, isPending, variables, error } = useMutation({
    mutationFn: (previews: boolean) => syncPush(server, previews),
    onSuccess: (status) => queries.setQueryData(pushStatusQuery(server).queryKey, status),
  });
  const label = "Show names and messages";
  return (
    <Section
      title="Previews"
      text="Notifications pass through Expo and Apple or Google, which can read them."
    >
      <View style={{ flexDirection: "row", alignItems: "center", gap: 12, minHeight: 44 }}>
        <Text style={{ flex: 1 }}>{label}</Text>
        <Switch
          aria-label={label}
          trackColor={{ true: accent, false: lineStrong }}
          value={isPending ? variables : isOn}
          disabled={isPending}
          onValueChange={(previews) => mutate(previews)}
        />
      </View>
      <ErrorNotice error={error} />
    </Section>
  );
}
