import { useMutation, useQuery } from "@tanstack/react-query";
import { ActivityIndicator, Linking } from "react-native";
import { openUrgentSettings, requestPermission } from "../device/notifications.ts";
import { useSession } from "../session/provider.tsx";
import { Button, ButtonRow } from "../ui/button.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { Section } from "../ui/screen.tsx";
import { Toggle } from "../ui/toggle.tsx";
import { isPushOn, type PushStatus, pushStatusQuery, syncPush } from "./push-status.ts";

/** Time to lock the phone. */
const TEST_DELAY_S = 10;
const BACKUP_TEXT_DELAY_S = 60;

export function PushSettings() {
  const { data: status, error, refetch } = useQuery({ ...pushStatusQuery(useSession()), staleTime: 0 });
  const retry = <Button label="Try again" onPress={() => refetch()} />;
  if (!status) {
    return error ? <ErrorNotice error={error}>{retry}</ErrorNotice> : <ActivityIndicator />;
  }

  const turnOn = () => requestPermission().finally(() => refetch());
  return (
    <>
      <ErrorNotice error={error}>{retry}</ErrorNotice>
      {status.problem && <Notice tone="warning" text={status.problem} />}
      {isPushOn(status) && <Notice tone="good" text="Notifications are on." />}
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
          <Preferences status={status} />
        </>
      )}
    </>
  );
}

function UrgentChats({ status: { overridesDoNotDisturb } }: { status: PushStatus }) {
  const { api } = useSession().server;
  const test = useMutation({
    mutationFn: () => api.POST("/api/v1/me/push/test", { body: { in_s: TEST_DELAY_S, urgent: true } }),
  });

  const advice = urgentAdvice(overridesDoNotDisturb);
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

function urgentAdvice(overridesDoNotDisturb: boolean | null): string {
  if (overridesDoNotDisturb === null) {
    return "To hear them during Focus, allow Time Sensitive notifications. Silent mode still mutes them.";
  }
  return overridesDoNotDisturb
    ? "They override Do Not Disturb. Keep your ringer on, because silent and vibrate modes can mute them."
    : "To hear them at night, turn on Override Do Not Disturb in your phone's settings.";
}

function Preferences({ status }: { status: PushStatus }) {
  const session = useSession();
  const { queryKey } = pushStatusQuery(session);

  const setPreviews = async (isOn: boolean) =>
    session.queries.setQueryData(queryKey, await syncPush(session, isOn));
  const setBackupTexts = async (isOn: boolean) => {
    const textAfterS = isOn ? BACKUP_TEXT_DELAY_S : 0;
    await session.server.api.PATCH("/api/v1/me/push", { body: { text_after_s: textAfterS } });
    session.queries.setQueryData(queryKey, (status) => status && { ...status, textAfterS });
  };

  const delay = status.textAfterS || BACKUP_TEXT_DELAY_S;
  return (
    <>
      <Section
        title="Backup texts"
        text={`We can wait ${delay} seconds before texting you, and skip the text if you open the chat first. Urgent texts never wait.`}
      >
        <Toggle label="Wait before texting me" isOn={status.textAfterS > 0} save={setBackupTexts} />
      </Section>
      <Section
        title="Previews"
        text="Notifications pass through Expo and Apple or Google, which can read them."
      >
        <Toggle label="Show names and messages" isOn={!!status.previews} save={setPreviews} />
      </Section>
    </>
  );
}
