/** Drives the system's WebKitGTK, which shares Safari's engine. Playwright can only drive its own WebKit build. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";

const TIMEOUT_MS = 30_000;
const DESCENDANTS = `const descendants = (root) =>
  [...(root?.querySelectorAll("*") ?? [])].flatMap((element) => [element, ...descendants(element.shadowRoot)]);`;
/** Finds a visible element on the page or in the widget, by selector and text. */
const FIND = `${DESCENDANTS}
  const [selector, text] = arguments;
  return descendants(document)
    .filter((element) => element.matches(selector))
    .find((element) => element.getClientRects().length && (element.ariaLabel + element.textContent).includes(text));`;
/** The text of the page and the widget, and what was typed in their fields. */
const VISIBLE_TEXT = `${DESCENDANTS}
  return descendants(document)
    .filter((element) => element.matches("body, input, textarea") || element.parentNode instanceof ShadowRoot)
    .filter((element) => !element.matches("style"))
    .map((element) => element.value ?? element.innerText)
    .join(" | ");`;

export class WebKit {
  constructor(private readonly session: string) {}

  async goto(url: string): Promise<void> {
    await post(`${this.session}/url`, { url });
  }

  evaluate<T>(script: string, ...args: unknown[]): Promise<T> {
    return post<T>(`${this.session}/execute/sync`, { script, args });
  }

  waitFor(selector: string, text = ""): Promise<void> {
    return this.withElement(selector, text, async () => {});
  }

  async isVisible(selector: string): Promise<boolean> {
    return !!(await this.evaluate(FIND, selector, ""));
  }

  click(selector: string, text = ""): Promise<void> {
    return this.withElement(selector, text, (element) => post(`${element}/click`, {}));
  }

  type(selector: string, text: string): Promise<void> {
    return this.withElement(selector, "", (element) => post(`${element}/value`, { text }));
  }

  private withElement(selector: string, text: string, action: (url: string) => Promise<void>): Promise<void> {
    return expect(async () => {
      const element = await this.evaluate<Record<string, string> | null>(FIND, selector, text);
      if (!element) {
        throw new Error(`no ${selector} "${text}" in: ${await this.evaluate(VISIBLE_TEXT)}`);
      }
      await action(`${this.session}/element/${Object.values(element)[0]}`);
    }).toPass({ timeout: TIMEOUT_MS });
  }
}

/** Runs a browser with its own display and storage. Its language is `C`, which isn't a valid language tag. */
export async function withWebKit(use: (browser: WebKit) => Promise<void>): Promise<void> {
  const port = await freePort();
  const home = await mkdtemp(join(tmpdir(), "deskbell-webkit-"));
  const driver = spawn("xvfb-run", ["--auto-servernum", "WebKitWebDriver", `--port=${port}`], {
    detached: true,
    stdio: "ignore",
    env: { PATH: process.env.PATH, HOME: home, TMPDIR: home, LC_ALL: "C.UTF-8" },
  });
  await once(driver, "spawn");
  try {
    const url = `http://127.0.0.1:${port}`;
    await expect(() => fetch(`${url}/status`), "WebKitWebDriver starts").toPass({ timeout: TIMEOUT_MS });
    const { sessionId } = await post<{ sessionId: string }>(`${url}/session`, { capabilities: {} });
    // About as narrow as the window can be.
    await post(`${url}/session/${sessionId}/window/rect`, { width: 450, height: 800 });
    await use(new WebKit(`${url}/session/${sessionId}`));
  } finally {
    if (driver.pid && driver.exitCode === null) {
      process.kill(-driver.pid);
    }
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function post<T>(url: string, body: object): Promise<T> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const response = await fetch(url, { method: "POST", body: JSON.stringify(body), signal });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) {
    throw new Error(`${url}: ${JSON.stringify(value)}`);
  }
  return value;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
