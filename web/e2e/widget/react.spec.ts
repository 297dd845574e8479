import { build } from "esbuild";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { FakeChat } from "../fake/chat.ts";
import type { FakeServer } from "../fake/server.ts";
import { expectChatSurvivesNavigation } from "../react/navigation-check.ts";
import { Shop } from "../react/test-site.ts";
import { expect, test } from "../widget-fixtures.ts";

/** Uses React's development build, which reports every hydration mismatch. */
const script = build({
  entryPoints: [new URL("../react/client-entry.ts", import.meta.url).pathname],
  bundle: true,
  write: false,
  define: { "process.env.NODE_ENV": '"development"' },
});

async function serve(site: FakeServer, server: FakeServer, headers = {}): Promise<void> {
  const [file] = (await script).outputFiles;
  site.addPage("/app.js", file?.text ?? "", { "Content-Type": "text/javascript" });
  for (const path of ["/", "/about", "/account", "/bye"]) {
    const props = { path, chat: `${server.url}/widget.js` };
    site.addPage(path, `<!doctype html>${renderToString(createElement(Shop, props))}`, headers);
  }
}

test("widget in a layout renders nothing on the server and survives navigation", {
  tag: "@quick",
}, async ({ page, server, site, visitor }) => {
  await serve(site, server);
  await expectChatSurvivesNavigation({ page, server, visitor }, site.url);
  await expect(page.locator(".avatar")).toHaveCSS("background-color", "rgb(11, 92, 138)");
});

test("logout clears the chat; guest or unknown state keeps it", async ({ page, server, site, visitor }) => {
  await serve(site, server);
  const bubbles = page.locator(".bubble");
  const startChat = async (path: string) => {
    server.chat = new FakeChat();
    await page.goto(site.url + path);
    await visitor.startChat("My code is 1234", false, "Ann");
    await expect(page.locator(".who")).toContainText("Dana");
  };
  await startChat("/account");
  await page.getByRole("button", { name: "Log out" }).click();
  await expect(page.locator("#name")).toHaveValue("");
  await visitor.button.click();

  await startChat("/account");
  await page.goto(`${site.url}/about`);
  await expect(bubbles.first()).toBeVisible();
  await page.goto(`${site.url}/bye`);
  await expect(page.locator("#name")).toHaveValue("");
  await visitor.button.click();

  await startChat("/bye");
  await page.reload();
  await expect(bubbles.first()).toBeVisible();
});

for (const [names, loads] of [
  ["deskbell", true],
  ["another", false],
] as const) {
  test(`site works with trusted-types limited to "${names}"`, async ({ page, server, site, visitor }) => {
    const errors: string[] = [];
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await serve(site, server, {
      "Content-Security-Policy": `require-trusted-types-for 'script'; trusted-types ${names}`,
    });
    await page.goto(site.url);
    if (loads) {
      await expect(visitor.button).toBeVisible();
    } else {
      await expect.poll(() => errors.join()).toContain('add "deskbell" to `trusted-types`');
    }
    await page.getByRole("link", { name: "About" }).click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("About");
  });
}
