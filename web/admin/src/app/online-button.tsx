/** A button for what only the server can do. Without a network it is dimmed and does nothing. */
import type { ComponentProps } from "react";
import { Button } from "../ui/button.tsx";
import { useIsOffline } from "./network.ts";

export function OnlineButton(props: ComponentProps<typeof Button>) {
  return <Button {...props} {...(useIsOffline() && { busy: true, title: "Needs a network" })} />;
}
