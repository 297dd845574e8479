/**
 * Landing screen for SMS and email links. Makes no request until a tap, since link scanners and previews run scripts
 * too.
 */
import type { LinkOpened } from "@deskbell/api-client";
import { type Choice, complain, show } from "./screen.ts";
import type { Words } from "./words.ts";

const TIMEOUT_MS = 10_000;
const REASONS = { notTheirs: "not_theirs", stopped: "stopped" } as const;

export function offerLink(link: URL, words: Words, toChat: (opened?: LinkOpened) => void): void {
  const ask = async (method: string, query: string, then: (response: Response) => void | Promise<void>) => {
    try {
      const signal = AbortSignal.timeout?.(TIMEOUT_MS);
      const response = await fetch(link + query, { method, credentials: "omit", signal });
      if (response.ok) await then(response);
      else if (response.status === 404) show(words.gone, [[words.anew, toChat]]);
      else complain(words.failed);
    } catch {
      complain(words.failed);
    }
  };
  const open: Choice = [words.open, () => ask("POST", "", async (response) => toChat(await response.json()))];
  const wayOut = (way: keyof typeof REASONS): Choice => {
    const done = () => show(words[`${way}Done`], way === "stopped" ? [open] : []);
    const yes: Choice = [words.yes, () => ask("DELETE", `?reason=${REASONS[way]}`, done)];
    return [words[way], () => show(words[`${way}Sure`], [yes, [words.back, offer]])];
  };
  const answered = words.answered.replace("%", () => document.title);
  const offer = () => show(answered, [open, wayOut("notTheirs"), wayOut("stopped")]);
  offer();
}
