/** Runs the real servers, one set per worker, and lets tests kill, restart, and query them. */
import { type ChildProcessByStdio, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { test as base, expect } from "../widget-fixtures.ts";
import { AgentClient } from "./agent-client.ts";

interface HarnessConfig {
  chat: string;
  admin: string;
  twilio: string;
  owner: string;
  email: string;
  password: string;
  accountSid: string;
  authToken: string;
  /** Only in `unconfigured` mode. */
  setupLink?: string;
}

/** `slow` limits customer uploads to 200 kbit/s and drops the connection once. */
type NetworkProfile = "fast" | "slow";

const START_TIMEOUT_MS = 120_000;

export class Harness {
  private constructor(
    private readonly child: ChildProcessByStdio<Writable, Readable, null>,
    private readonly lines: AsyncIterator<string>,
    readonly config: HarnessConfig,
  ) {}

  static async start(mode: string, network: NetworkProfile): Promise<Harness> {
    const program = process.env.DESKBELL_HARNESS;
    if (!program) {
      throw new Error("DESKBELL_HARNESS is not set: run these tests with `make test-web`");
    }
    const child = spawn(program, [mode, network], { stdio: ["pipe", "pipe", "inherit"] });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const { value, done } = await lines.next();
    if (done) {
      throw new Error("the servers didn't start; see the output above");
    }
    return new Harness(child, lines, JSON.parse(value) as HarnessConfig);
  }

  /** Kills or starts a service and waits for completion. */
  async controlService(
    verb: "kill" | "start",
    service: "chat-api" | "admin-api" | "sms-notifier",
  ): Promise<void> {
    this.child.stdin.write(`${verb} ${service}\n`);
    const { value } = await this.lines.next();
    if (value !== "done") {
      throw new Error(`${verb} ${service} returned ${value}`);
    }
  }

  /** Shuts down all servers gracefully. */
  async stop(): Promise<void> {
    const exitCode = new Promise((resolve) => this.child.once("exit", resolve));
    this.child.stdin.end();
    expect(await exitCode, "the servers exit cleanly").toBe(0);
  }

  /** The body of every SMS accepted by the Twilio simulator, optionally only those to `phone`. */
  async textMessages(phone?: string): Promise<string[]> {
    const response = await fetch(`${this.config.twilio}/control/messages?limit=50000`);
    const { messages } = (await response.json()) as { messages: { to: string; body: string }[] };
    return messages.filter(({ to }) => !phone || to === phone).map(({ body }) => body);
  }

  /** Creates an agent account with the harness's shared password. */
  async createTeammate(name: string): Promise<{ name: string; email: string }> {
    const email = `${name.toLowerCase().replaceAll(" ", ".")}@example.com`;
    await (await this.agent()).invite({ name, email, role: "agent", password: this.config.password });
    return { name, email };
  }

  /** Returns a logged-in agent client. */
  async agent(): Promise<AgentClient> {
    const { admin, email, password } = this.config;
    return AgentClient.logIn(admin, email, password);
  }
}

export const test = base.extend<{ freshHarness: Harness }, { network: NetworkProfile; harness: Harness }>({
  // Real servers use the real date.
  fixedDate: ({ context: _ }, use) => use(undefined),
  network: ["fast", { scope: "worker", option: true }],
  harness: [
    async ({ network }, use, worker) => {
      const harness = await Harness.start(String(worker.project.metadata.mode), network);
      await use(harness);
      await harness.stop();
    },
    { scope: "worker", timeout: START_TIMEOUT_MS },
  ],
  // Servers for a single test that counts all chats or changes settings that would affect other tests.
  freshHarness: [
    async ({ network }, use, { project }) => {
      const harness = await Harness.start(String(project.metadata.mode), network);
      await use(harness);
      await harness.stop();
    },
    { timeout: START_TIMEOUT_MS },
  ],
});

export { expect };
