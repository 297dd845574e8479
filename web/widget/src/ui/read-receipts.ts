/** A reply that's seen isn't texted or emailed, so it takes input after the reply to show that someone is there. */
import type { Engine } from "../chat/engine.ts";
import type { Timeline } from "../chat/timeline.ts";
import { followsInput, isTouchScreen, onInput } from "../ports/activity.ts";

/** Returns a function to call while the latest replies are in view. */
export function createReadReceipts(engine: Engine, redraw: () => void): () => void {
  const wasLoadedByInput = followsInput();
  let timelineAtInput: Timeline | undefined;

  onInput(() => {
    if (timelineAtInput !== engine.state.timeline) {
      timelineAtInput = engine.state.timeline;
      redraw();
    }
  });

  return () => {
    const { timeline, historyUpTo } = engine.state;
    const hasInputSince =
      timeline === timelineAtInput || (wasLoadedByInput && timeline.upTo <= (historyUpTo ?? 0));
    if (!document.hidden && (hasInputSince || isTouchScreen())) {
      engine.dispatch({ type: "looked" });
    }
  };
}
