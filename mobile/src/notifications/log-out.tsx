import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { revokePushToken } from "../device/notifications.ts";
import { useSession } from "../session/provider.tsx";
import { Button } from "../ui/button.tsx";
import { Notice } from "../ui/notice.tsx";

export function LogOut() {
  const session = useSession();
  const [isConfirming, setConfirming] = useState(false);
  const { mutate, isPending, isError, reset } = useMutation({
    mutationFn: () => session.logOut(),
    onSuccess: () => session.erase(),
  });

  const logOutOffline = () => {
    revokePushToken();
    session.erase();
  };
  const cancel = () => {
    reset();
    setConfirming(false);
  };

  if (isError) {
    return (
      <Notice
        tone="error"
        text="Couldn't reach the server. If you log out anyway, notifications may keep arriving."
      >
        <Button label="Log out anyway" onPress={logOutOffline} />
        <Button label="Cancel" onPress={cancel} />
      </Notice>
    );
  }

  if (isConfirming) {
    return (
      <Notice tone="warning" text="Logging out deletes your drafts and unsent replies.">
        <Button label="Delete and log out" busy={isPending} onPress={() => mutate()} />
        <Button label="Cancel" onPress={cancel} />
      </Notice>
    );
  }

  return (
    <Button
      label="Log out"
      busy={isPending}
      onPress={() => (session.hasUnsent ? setConfirming(true) : mutate())}
    />
  );
}
