/** The company's greeting, with which every chat begins. */
import { linked } from "./links.tsx";
import type { View } from "./view.ts";

export function Hello({ state, words }: View) {
  return (
    <h3 class="hello" dir="auto">
      {linked(state.info?.greeting ?? words.hello)}
    </h3>
  );
}
