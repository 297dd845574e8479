/** Entry point for ratings and transcripts, loaded after an agent first replies. */
import type { AfterPart, LaterHost, Scene } from "../later/contract.ts";
import { drawWith } from "../part.ts";
import css from "./after.css?inline";
import { Offers } from "./offers.tsx";
import { Visit } from "./visit.ts";

export function start(host: LaterHost): AfterPart {
  drawWith(host);
  host.style(css);
  let last: Visit | undefined;
  /** Starts a new session when the visitor changes, so typed input doesn't carry over. */
  const visitOf = ({ identity }: Scene["state"]) => {
    if (!last || last.identity?.token !== identity?.token) last = new Visit(host, identity);
    return last;
  };
  return {
    After: (scene) => Offers(host, scene, visitOf(scene.state)),
    hasField: ({ identity }) => !!last && last.identity?.token === identity?.token && last.hasField,
  };
}
