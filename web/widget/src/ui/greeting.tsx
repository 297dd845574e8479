/** The business's greeting at the top of every chat. */
import type { ViewProps } from "./view-props.ts";

export function Greeting({ state, words, later }: ViewProps) {
  const greeting = state.info?.greeting ?? words.hello;
  return (
    <h3 class="hello" dir="auto">
      {later?.linked(greeting, true) ?? greeting}
    </h3>
  );
}
