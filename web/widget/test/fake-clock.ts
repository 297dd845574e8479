/** Virtual time. Callbacks run in order as the test advances the clock. */
export class FakeClock {
  now = 1_000_000;
  #timers: { at: number; order: number; callback: () => void }[] = [];
  #order = 0;

  after(ms: number, callback: () => void): () => void {
    this.#order += 1;
    const entry = { at: this.now + Math.max(0, ms), order: this.#order, callback };
    this.#timers.push(entry);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== entry);
    };
  }

  /** Flushes promises between callbacks. */
  async advance(ms: number): Promise<void> {
    const end = this.now + ms;
    for (;;) {
      await flushPromises();
      this.#timers.sort((a, b) => a.at - b.at || a.order - b.order);
      const next = this.#timers[0];
      if (!next || next.at > end) {
        break;
      }
      this.#timers.shift();
      this.now = Math.max(this.now, next.at);
      next.callback();
    }
    this.now = end;
  }
}

async function flushPromises(): Promise<void> {
  for (let i = 0; i < 6; i += 1) {
    await Promise.resolve();
  }
}
