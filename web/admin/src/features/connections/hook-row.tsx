/** A webhook's status and actions. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button, buttonClass } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { CopyBox } from "../../ui/copy.tsx";
import { Fold } from "../../ui/fold.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Ago } from "../../ui/time.tsx";
import { toastError } from "../../ui/toast.tsx";
import { HookDialog } from "./hook-dialog.tsx";
import { HookLog, TestResult } from "./hook-log.tsx";
import styles from "./page.module.css";
import { type Hook, readHooksAgain, readLogsAgain } from "./queries.ts";
import { Secret } from "./secret.tsx";
import { eventName, hostOf, WHY_OFF } from "./words.ts";

interface Props {
  hook: Hook;
  /** Whether the full URL and secret are visible. */
  isShown: boolean;
  onShow: (show: boolean) => void;
}

/** If a teammate already removed the webhook, it just disappears from the list. */
function unlessGone(error: unknown): void {
  if (!Problem.is(error, "hook_not_found")) throw error;
}

export function HookRow({ hook, isShown, onShow }: Props) {
  const { id, url, events, secret, old_secret_until, sentence_only, failing_since, off_reason } = hook;
  const host = hostOf(hook);
  const params = { path: { id } };
  const [asked, setAsked] = useState<"change" | "remove" | null>(null);
  const change = (call: Promise<unknown>) => call.catch(unlessGone).then(readHooksAgain);
  const turn = useMutation({
    mutationFn: (on: boolean) => change(api.PATCH("/api/v1/hooks/{id}", { params, body: { on } })),
    onError: (error, on) => toastError(`Couldn't turn ${on ? "on" : "off"} webhook`, error),
  });
  const test = useMutation({
    mutationFn: () => the(api.POST("/api/v1/hooks/{id}/test", { params })),
    onSuccess: readLogsAgain,
    onError: (error) => {
      toastError("Couldn't send test", error);
      void readHooksAgain();
    },
  });
  return (
    <li>
      <div className={styles.hook} role="group" aria-label={host}>
        <div className={`${styles.head} flush`}>
          <span className={styles.what}>
            <span className={styles.name}>
              {host}
              {off_reason && <Badge tone={off_reason === "by_hand" ? "plain" : "bad"}>Off</Badge>}
            </span>
            <small>{events.map(eventName).join(" · ")}</small>
          </span>
          <MenuButton
            className={buttonClass("icon")}
            label={`More actions for ${host}`}
            align="end"
            entries={[
              [
                { icon: "edit", label: "Edit…", run: () => setAsked("change") },
                !off_reason && { icon: "pause", label: "Turn off", run: () => turn.mutate(false) },
              ],
              [{ icon: "trash", label: "Remove…", danger: true, run: () => setAsked("remove") }],
            ]}
          >
            <Icon name="more" />
          </MenuButton>
        </div>
        {off_reason && (
          <Notice kind={off_reason === "by_hand" ? "plain" : "warning"}>{WHY_OFF[off_reason]}</Notice>
        )}
        {!off_reason && failing_since && (
          <Notice kind="warning">
            <p>
              This webhook started failing <Ago at={failing_since} />. Check the log for details. We'll turn
              it off after five days of failures.
            </p>
          </Notice>
        )}
        <div className={styles.buttons}>
          {off_reason && (
            <Button small busy={turn.isPending} onClick={() => turn.mutate(true)}>
              Turn on
            </Button>
          )}
          <Button small busy={test.isPending} onClick={() => test.mutate()}>
            Send test
          </Button>
          <Button small look="quiet" aria-expanded={isShown} onClick={() => onShow(!isShown)}>
            {isShown ? "Hide" : "Show"} {sentence_only ? "URL" : "URL and secret"}
          </Button>
        </div>
        <TestResult hook={id} test={test.data?.id} />
        {isShown && <CopyBox text={url} what="the URL" />}
        {isShown && !sentence_only && (
          <Secret
            secret={secret}
            oldUntil={old_secret_until}
            purpose="Use this secret to verify request signatures, following the Standard Webhooks spec."
            renew={() => change(api.POST("/api/v1/hooks/{id}/secret", { params }))}
          />
        )}
        <Fold title="Log" lazy>
          <HookLog hook={id} />
        </Fold>
      </div>
      {asked === "change" && <HookDialog hook={hook} onClose={() => setAsked(null)} />}
      <Confirm
        open={asked === "remove"}
        onClose={() => setAsked(null)}
        title={`Remove ${host}?`}
        action="Remove"
        run={() => change(api.DELETE("/api/v1/hooks/{id}", { params }))}
      >
        This endpoint will stop receiving events. Its secret and log will be deleted.
      </Confirm>
    </li>
  );
}
