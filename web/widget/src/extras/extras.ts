/** Rarely used features, loaded on demand. A retried import can load this twice, so it holds no important state. */
import type { ExtrasModule, Settings } from "../contract.ts";
import { openOnArrival } from "./arrival.ts";
import { tell, tellOnce } from "./events.ts";
import { keepOff } from "./hidden-on.ts";
import { showAnswer, showLabel } from "./label.ts";
import { meant } from "./near-misses.ts";

export const take: ExtrasModule["take"] = (launcher, name, value, update) => {
  switch (name) {
    case "opened":
    case "closed":
    case "unread":
      return tell(launcher, name, value as number);
    case "started":
    case "answered":
      return tellOnce(launcher, name, value as string);
    case "#chat":
      return openOnArrival(launcher);
    case "hiddenOn":
      return keepOff(launcher, value as string[]);
    case "label":
      return value === undefined ? undefined : showLabel(launcher, `${value || ""}`);
    case "answerBy":
      return showAnswer(launcher, value as string | false);
    default:
      if (value) update(meant(name, value) as Settings);
  }
};
