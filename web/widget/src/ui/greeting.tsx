/** The business's greeting at the top of every chat. */
import { isolateNumbers } from "./linkify.tsx";
import type { ViewProps } from "./view-props.ts";

export function Greeting({ state, strings }: ViewProps) {
  return (
    <h3 class="hello" dir="auto">
      {isolateNumbers(state.info?.greeting ?? strings.hello)}
    </h3>
  );
}
