/** Changes the Twilio connection, and keeps any warning that the server returns. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { useTestNotification } from "../notifications/send-test/use-test-notification.ts";
import { refetchAll, waitForRestart } from "./restart.ts";

export function useTwilioChanges() {
  const [warning, setWarning] = useState<string | null>();
  const test = useTestNotification();

  const fix = useMutation({
    mutationFn: () => unwrap(api.POST("/api/v1/connections/twilio/webhooks")),
    onSuccess: (result) => setWarning((earlier) => result.warning ?? earlier),
    onSettled: refetchAll,
  });

  const apply = async (saving: Promise<Schemas["ConnectionChange"]>) => {
    const change = await waitForRestart(saving);
    setWarning(change.warning);
    fix.reset();
    // The last test used a different account.
    test.dismiss();
  };

  const revert = useMutation({
    mutationFn: () => apply(unwrap(api.POST("/api/v1/connections/twilio/revert"))),
    onSettled: refetchAll,
  });

  const connect = async (body: Schemas["ConnectTwilio"]) => {
    await apply(unwrap(api.PUT("/api/v1/connections/twilio", { body })));
    // The account is saved either way, and `fix.error` explains what's left.
    await fix.mutateAsync().catch(() => undefined);
  };

  const disconnect = () => apply(unwrap(api.DELETE("/api/v1/connections/twilio"))).then(refetchAll);

  const release = async (number: string) => {
    const params = { path: { number } };
    await apply(unwrap(api.DELETE("/api/v1/connections/twilio/former-numbers/{number}", { params })));
    await refetchAll();
  };

  return { connect, disconnect, fix, release, revert, warning };
}
