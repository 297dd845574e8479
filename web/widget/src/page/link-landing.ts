/**
 * Landing screen for SMS and email links. Makes no request until a tap, since link scanners and previews run scripts
 * too.
 */
import type { LinkOpened } from "@deskbell/api-client";
import { type Choice, showError, showScreen } from "./prompt-screen.ts";
import type { Strings } from "./strings.ts";

const TIMEOUT_MS = 10_000;
const OPT_OUT_REASONS = { notTheirs: "not_theirs", stopped: "stopped" } as const;

export function showLinkLanding(link: URL, strings: Strings, openChat: (opened?: LinkOpened) => void): void {
  const request = async (
    method: string,
    query: string,
    onSuccess: (response: Response) => void | Promise<void>,
  ) => {
    try {
      const signal = AbortSignal.timeout?.(TIMEOUT_MS);
      const response = await fetch(link + query, { method, credentials: "omit", signal });
      if (response.ok) {
        await onSuccess(response);
      } else if (response.status === 404) {
        showScreen(strings.gone, [[strings.newChat, openChat]]);
      } else {
        showError(strings.failed);
      }
    } catch {
      showError(strings.failed);
    }
  };

  const open: Choice = [
    strings.open,
    () => request("POST", "", async (response) => openChat(await response.json())),
  ];
  const optOutChoice = (reason: keyof typeof OPT_OUT_REASONS): Choice => {
    const done = () => showScreen(strings[`${reason}Done`], reason === "stopped" ? [open] : []);
    const yes: Choice = [strings.yes, () => request("DELETE", `?reason=${OPT_OUT_REASONS[reason]}`, done)];
    return [strings[reason], () => showScreen(strings[`${reason}Sure`], [yes, [strings.back, showMenu]])];
  };

  const heading = strings.newReply.replace("%", () => document.title);
  const showMenu = () => showScreen(heading, [open, optOutChoice("notTheirs"), optOutChoice("stopped")]);
  showMenu();
}
