/** What a message can be written and sent without: the part that the window fetches when the visitor begins to write. */
import { drawWith } from "../part.ts";
import { consent } from "./consent.tsx";
import type { LaterHost, LaterPart } from "./contract.ts";
import { drawCount } from "./count.ts";
import css from "./later.css?inline";
import { asLink } from "./links.tsx";
import { isToBeAsked, Question, Reach } from "./reach.tsx";
import { chime } from "./sound.ts";

export function start(host: LaterHost): LaterPart {
  drawWith(host);
  host.style(css);
  return {
    isToBeAsked,
    Question: (props) => Question(host, props),
    Reach: (props) => Reach(host, props),
    consent,
    asLink,
    showCount: drawCount(host.frame),
    chime,
  };
}
