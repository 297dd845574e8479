/** Rarely used features, loaded on demand. A retried import can load this twice, so it holds no important state. */
import type { ExtrasModule, Settings } from "../contract.ts";
import { meant } from "./correct-settings.ts";
import { emit, emitOnce } from "./events.ts";
import { hideButtonOnPaths } from "./hidden-pages.ts";
import { showLabel, showReplyLabel } from "./label.ts";
import { openOnHash } from "./open-on-hash.ts";

export const take: ExtrasModule["take"] = (launcher, name, value, update) => {
  switch (name) {
    case "opened":
    case "closed":
    case "unread":
      return emit(launcher, name, value as number);
    case "started":
    case "answered":
      return emitOnce(launcher, name, value as string);
    case "#chat":
      return openOnHash(launcher);
    case "hiddenOn":
      return hideButtonOnPaths(launcher, value as string[]);
    case "label":
      return value === undefined ? undefined : showLabel(launcher, `${value || ""}`);
    case "answerBy":
      return showReplyLabel(launcher, value as string | false);
    default:
      if (value) {
        update(meant(name, value) as Settings);
      }
  }
};
