/** The business's greeting at the top of every chat. */
import { linkify } from "./linkify.tsx";
import type { ViewProps } from "./view-props.ts";

export function Greeting({ state, strings }: ViewProps) {
  return (
    <h3 class="hello" dir="auto">
      {linkify(state.info?.greeting ?? strings.hello, true)}
    </h3>
  );
}
