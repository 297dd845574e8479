/** Batches updates into one render per frame. */

export interface Renderer {
  now(): void;
  soon(): void;
}

export function createRenderer(render: () => void): Renderer {
  let frameId = 0;

  const now = () => {
    cancelAnimationFrame(frameId);
    frameId = 0;
    render();
  };

  const soon = () => {
    if (frameId) {
      return;
    }
    frameId = requestAnimationFrame(now);
    // Background tabs get no animation frames, but the unread count must still update.
    if (document.hidden) {
      now();
    }
  };

  document.addEventListener("visibilitychange", soon);
  return { now, soon };
}
