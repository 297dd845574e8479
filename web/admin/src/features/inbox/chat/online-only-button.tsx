/** A button for actions that need the server. Dimmed and inactive while offline. */
import type { ComponentProps } from "react";
import { useIsOffline } from "../../../app/offline-status.ts";
import { Button } from "../../../ui/button.tsx";

export function OnlineOnlyButton(props: ComponentProps<typeof Button>) {
  return <Button {...props} {...(useIsOffline() && { busy: true, title: "You're offline" })} />;
}
