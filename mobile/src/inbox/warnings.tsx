/** Anything that could make the user miss a chat, or think that a reply was sent. */
import { Problem } from "@deskbell/core/api/problem.ts";
import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import { formatUpcoming } from "@deskbell/core/time/format.ts";
import { useMutation, useQuery } from "@tanstack/react-query";
import { router } from "expo-router";
import { useRows } from "../device/table.ts";
import { EXPIRY_NOTICE_MS, isPushOn, pushStatusQuery } from "../notifications/push-status.ts";
import { useIsOffline, useLive, useSession } from "../session/provider.tsx";
import { unsentChats } from "../session/unsent.ts";
import { Button } from "../ui/button.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";

export function InboxWarnings() {
  const session = useSession();
  const { data: push, error } = useQuery(pushStatusQuery(session));
  const outbox = useLive((state) => state.outbox);
  const unsent = unsentChats(outbox, useRows(session.attachments.table));

  const hasLastingError = Problem.is(error) && !error.isTransient;
  const isPushOff = (push && !isPushOn(push)) || hasLastingError;

  return (
    <>
      {useIsOffline() && <Notice tone="warning" text="Not connected. Chats may be out of date." />}
      {[...unsent].map((chat) => (
        <UnsentWarning key={chat} chat={chat} />
      ))}
      {isPushOff && (
        <Notice
          tone="warning"
          text={push?.permission === "granted" ? "Notifications may not arrive." : "Notifications are off."}
        >
          <Button
            label={push?.previews == null ? "Set up" : "See why"}
            onPress={() => router.push("/notifications")}
          />
        </Notice>
      )}
      {!!push?.sessionEndsAt && <ExpiryWarning endsAt={push.sessionEndsAt} />}
    </>
  );
}

/** Listed apart from the chat's row, which may be in another view or gone. */
function UnsentWarning({ chat }: { chat: string }) {
  const state = useLive((state) => state);
  const files = [...useRows(useSession().attachments.table).values()];

  const replies = state.outbox.filter(({ conversationId }) => conversationId === chat);
  const to = replies[0]?.to ?? "a customer";
  const needsReview = replies.some(({ phase }) => phase === "refused" || phase === "overtaken");
  const hasFailedFile = files.some((file) => file.chat === chat && file.stage === "failed");
  const open = <Button label="Review" onPress={() => router.navigate(`/chat/${chat}`)} />;

  if (needsReview || hasFailedFile) {
    return (
      <Notice
        tone="error"
        text={needsReview ? `Your reply to ${to} wasn't sent.` : "An attachment wasn't sent."}
      >
        {open}
      </Notice>
    );
  }
  if (replies.length === 0) {
    return <Notice text="Sending an attachment. Keep the app open." />;
  }
  return (
    blockedReplies(state, chat).length > 0 && <Notice text={`Your reply to ${to} is waiting to send.`} />
  );
}

/** Opening the app extends an idle session, so this appears only near its maximum lifetime. */
function ExpiryWarning({ endsAt }: { endsAt: string }) {
  const session = useSession();
  const renew = useMutation({ mutationFn: () => session.logOut(), onSuccess: () => session.end("expired") });

  if (Date.parse(endsAt) - Date.now() > EXPIRY_NOTICE_MS) {
    return null;
  }

  return (
    <>
      <Notice
        tone="warning"
        text={`Your login expires ${formatUpcoming(endsAt, Date.now())}, and notifications will stop.`}
      >
        <Button label="Log in again" busy={renew.isPending} onPress={() => renew.mutate()} />
      </Notice>
      <ErrorNotice error={renew.error} />
    </>
  );
}
