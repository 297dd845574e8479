/** What the user should know or decide before replying. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import {
  DECLINED_WARNING,
  findDeclinedChat,
  replyWarning,
} from "@deskbell/core/conversations/reachability.ts";
import { assigneeName, nextReplyChannel, undeliveredLabel } from "@deskbell/core/conversations/strings.ts";
import { HOUR_MS } from "@deskbell/core/time/calendar.ts";
import { formatTime } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useRow } from "../device/table.ts";
import { useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";
import type { ChatActions } from "./use-chat-actions.ts";

const CALL_PROMPT_MS = 12 * HOUR_MS;

interface Props {
  chat: Conversation;
  actions: ChatActions;
}

export function Banners({ chat, actions }: Props) {
  const { calls } = useSession();
  const { run, running, seen } = actions;
  const { reach, phone_uri } = chat;

  const isAfterCall = Date.now() - (useRow(calls, chat.id) ?? 0) < CALL_PROMPT_MS;
  const undelivered = undeliveredLabel(chat);
  const canClaim = chat.status !== "closed" && (!assigneeName(chat) || chat.escalating);
  const logCall = (spoke: boolean) => run({ do: "logCall", seen, spoke });

  return (
    <>
      {!!actions.error && (
        <Notice tone="error" text={actions.error}>
          <Button label="Dismiss" onPress={actions.dismissError} />
        </Notice>
      )}
      {isAfterCall && (
        <Notice text="How did the call go?">
          <Button
            variant="primary"
            label="I spoke to them"
            disabled={!!running}
            onPress={() => logCall(true)}
          />
          <Button label="No answer" disabled={!!running} onPress={() => logCall(false)} />
          <Button variant="quiet" label="I didn't call" onPress={() => calls.remove(chat.id)} />
        </Notice>
      )}
      {!!undelivered && !isAfterCall && (
        <Notice tone="error" text={`${undelivered}. ${reach.why ?? ""}`}>
          {!!phone_uri && <Button label="Call them" onPress={() => actions.call(phone_uri)} />}
          <Button
            label="Done"
            busy={running === "markNoReplyNeeded"}
            onPress={() => run({ do: "markNoReplyNeeded", seen })}
          />
        </Notice>
      )}
      {reach.state === "night" && (
        <Notice
          text={`It's nighttime for this customer. We'll send the text ${reach.at ? `at ${formatTime(reach.at)}` : "in the morning"}.`}
        >
          <Button label="Send now" busy={running === "sendNow"} onPress={() => run({ do: "sendNow" })} />
        </Notice>
      )}
      <ReplyWarnings chat={chat} />
      {canClaim && !isAfterCall && (
        <Notice text={assigneeName(chat) ? "This emergency needs a response" : "Unassigned"}>
          <Button label="Claim chat" busy={running === "claim"} onPress={() => run({ do: "claim" })} />
        </Notice>
      )}
    </>
  );
}

function ReplyWarnings({ chat }: { chat: Conversation }) {
  const { drafts, inbox } = useSession();
  const warning = replyWarning(chat, useRow(drafts, chat.id) ?? "");
  const others = useQuery({ ...inbox.sameCustomerQuery(chat), enabled: nextReplyChannel(chat) === "text" });
  return (
    <>
      {findDeclinedChat(chat, others.data) && <Notice tone="warning" text={DECLINED_WARNING} />}
      {warning && (
        <Notice text={warning.isUnreachable ? `${customerName(chat)} ${warning.text}` : warning.text} />
      )}
    </>
  );
}
