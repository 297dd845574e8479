/** Simulates browser tabs that share storage and talk to one server. */
import { type ChatStorage, Engine, type PersistedState } from "../src/chat/engine.ts";
import type { Identity, PersistedMessage } from "../src/chat/state.ts";
import { FakeChatServer } from "./fake-chat-server.ts";
import { FakeClock } from "./fake-clock.ts";

export class Harness {
  clock = new FakeClock();
  chat: FakeChatServer;
  tabs: Engine[] = [];
  submitted: string[] = [];
  #identity: Identity | null = null;
  #pending = new Map<string, PersistedMessage>();
  #random: () => number;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
    this.chat = new FakeChatServer(this.clock, this.#random);
  }

  openTab(index = this.tabs.length, storage?: ChatStorage): Engine {
    const { clock, chat } = this;
    let alive = true;
    const self: Engine = new Engine(
      {
        now: () => clock.now,
        random: this.#random,
        token: () => `token-${this.#random()}`,
        after: (ms, callback) => clock.after(ms, () => alive && callback()),
        openSocket: (_id, events) => chat.openSocket(events),
        server: chat.server,
        storage: storage ?? this.#createStorage(() => self),
      },
      () => undefined,
    );

    this.tabs[index]?.dispatch({ type: "paused" });
    this.tabs[index] = self;
    this.#kill.set(self, () => {
      alive = false;
    });

    self.restore();
    return self;
  }

  #kill = new Map<Engine, () => void>();

  /** Kills the tab without warning and reopens it. */
  reload(tab: number): void {
    const index = tab % this.tabs.length;
    const old = this.tabs[index];
    if (old) {
      this.#kill.get(old)?.();
    }
    this.openTab(index);
  }

  submit(index: number, body: string): void {
    const clientId = `c${this.submitted.length}`;
    this.submitted.push(body);
    this.tabs[index % this.tabs.length]?.dispatch({ type: "submitted", clientId, body, urgent: false });
  }

  #createStorage(self: () => Engine): ChatStorage {
    return {
      // Clone, so tabs don't share object references.
      load: (): PersistedState =>
        structuredClone({ identity: this.#identity, outbox: [...this.#pending.values()] }),
      saveIdentity: (identity) => {
        this.#identity = identity;
      },
      savePending: ({ clientId, body, urgent, writtenAt }) => {
        this.#pending.set(clientId, { clientId, body, urgent, writtenAt });
      },
      dropPending: (clientId) => {
        this.#pending.delete(clientId);
      },
      notifyTabs: () => {
        const origin = self();
        this.clock.after(1, () => {
          for (const tab of this.tabs) {
            if (tab !== origin) {
              tab.restore("shared");
            }
          }
        });
      },
    };
  }

  /** Silently clears all faults and advances time until the tabs recover. */
  async heal(): Promise<void> {
    this.chat.up = true;
    this.chat.faults = { loseRequests: 0, loseResponses: 0, loseFrames: 0, repeatFrames: 0, refuseRate: 0 };
    await this.clock.advance(300_000);
    this.chat.sendAgentMessage("Goodbye");
    await this.clock.advance(300_000);
  }
}

/** Random numbers that can be repeated (mulberry32). */
function seededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = state;
    t = Math.imul(t ^ (t >>> 15), t | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  };
}
