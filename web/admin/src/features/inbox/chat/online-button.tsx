/** A button for what only the server can do. Without a network it is dimmed and does nothing. */
import type { ComponentProps } from "react";
import { useIsOffline } from "../../../app/network.ts";
import { Button } from "../../../ui/button.tsx";

export function OnlineButton(props: ComponentProps<typeof Button>) {
  return <Button {...props} {...(useIsOffline() && { busy: true, title: "You're offline" })} />;
}
