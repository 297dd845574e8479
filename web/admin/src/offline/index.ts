/** The offline module's public API. */
import type { Engine } from "../live/engine.ts";
import { copyOf } from "./copy.ts";
import { handOverAnswers, pointToQuestions } from "./hand-over.ts";
import { isInstalled } from "./part.ts";
import { keepFresh } from "./refresh.ts";
import { showCopy } from "./show-copy.ts";

export { forgetChat, forgetCopy } from "./copy.ts";
export { hasUnsent, logOut } from "./log-out.ts";
export { hearOfChat } from "./remember.ts";
export { sendChecked } from "./send.ts";
export { openApp } from "./show-copy.ts";

/** Runs for the logged-in user until `signal` aborts. */
export async function attend(
  engine: Engine,
  userId: string,
  open: (chat: string) => void,
  signal: AbortSignal,
): Promise<void> {
  await copyOf(userId);
  if (signal.aborted) return;
  const stops = [handOverAnswers(engine, userId), pointToQuestions(engine, open)];
  if (isInstalled()) stops.push(showCopy(engine), keepFresh(engine, userId));
  for (const stop of stops) signal.addEventListener("abort", stop);
}
