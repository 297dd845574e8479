/** The business's greeting at the top of every chat. */
import type { View } from "./view.ts";

export function Hello({ state, words, later }: View) {
  const greeting = state.info?.greeting ?? words.hello;
  return (
    <h3 class="hello" dir="auto">
      {later?.linked(greeting, true) ?? greeting}
    </h3>
  );
}
