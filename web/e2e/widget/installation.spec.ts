/** The embed snippet as people paste it and as their tools rewrite it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { plainPage } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const SCRIPT_HEADERS = { "Content-Type": "text/javascript; charset=utf-8" };
const LEFT = 'data-position="left"';

const TAGS: Record<string, (chat: string, loader: string) => string> = {
  "copied to the website by a speed plugin": () =>
    `<script src="/cache/min/1/widget.js?ver=7" ${LEFT} defer></script>`,
  "concatenated into a bundle": () => `<script src="/all.js" data-page="home" ${LEFT}></script>`,
  "pasted inline": (_, loader) => `<script ${LEFT}>${loader}</script>`,
  "loaded as a module": (chat) => `<script type="module" src="${chat}/widget.js" ${LEFT}></script>`,
  "run from a blob by a plugin that delays scripts": (_, loader) =>
    `<script>const late = document.createElement("script"); late.dataset.position = "left";
    late.src = URL.createObjectURL(new Blob([${JSON.stringify(loader)}])); document.head.append(late)</script>`,
};

for (const [how, tag] of Object.entries(TAGS)) {
  test(`script works when ${how}`, async ({ page, server, site, visitor }) => {
    const loader = await server.loader();
    site.addPage("/cache/min/1/widget.js", loader, SCRIPT_HEADERS);
    site.addPage("/all.js", `var slider = function () {}\n${loader}\n(function () {})()`, SCRIPT_HEADERS);
    site.addPage("/", plainPage(tag(server.url, loader)));
    await page.goto(site.url);
    await visitor.startChat("Hello");
    await expect(page.locator(".who")).toContainText("Dana");
    expect((await visitor.button.boundingBox())?.x).toBe(20);
  });
}

test("script URL overrides a misconfigured server URL", async ({ page, server, site, visitor }) => {
  Object.assign(server.appearance, { src: `${site.url}/wrong/widget.js` });
  site.addPage("/", plainPage(`<script src="${server.url}/widget.js"></script>`));
  await page.goto(site.url);
  await visitor.startChat();
  expect(site.requests).toEqual(["GET /"]);
});

test("admin settings apply unless the snippet overrides them", async ({ page, server, site, visitor }) => {
  server.appearance = { colour: "#aa3300", position: "left", locale: "es" };
  for (const [attributes, color, x, name] of [
    ["", "rgb(170, 51, 0)", 20, "Chatea con nosotros"],
    ['data-colour="#036" data-position="right" data-locale="en"', "rgb(0, 51, 102)", 1200, "Chat with us"],
  ] as const) {
    site.addPage("/", plainPage(`<script src="${server.url}/widget.js" ${attributes}></script>`));
    await page.goto(site.url);
    await expect(visitor.button).toHaveCSS("background-color", color);
    await expect(visitor.button).toHaveAccessibleName(name);
    expect((await visitor.button.boundingBox())?.x).toBe(x);
  }
});

function collectWarnings(page: Page): string[] {
  const warnings: string[] = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  return warnings;
}

test("common attribute name and value variants are accepted", async ({ page, server, site, visitor }) => {
  const warnings = collectWarnings(page);
  const attributes =
    'data-color="red" data-position="Bottom-Left" data-offset-x="40px" data-lang="de" data-theme="Dark"';
  site.addPage("/", plainPage(`<script src="${server.url}/widget.js" ${attributes}></script>`));
  await page.goto(site.url);
  await expect(visitor.button).toHaveCSS("background-color", "rgb(255, 0, 0)");
  await expect(visitor.button).toHaveAccessibleName("Mit uns chatten");
  await expect.poll(async () => (await visitor.button.boundingBox())?.x).toBe(40);
  await visitor.open();
  await expect(visitor.panel).toHaveCSS("background-color", "rgb(21, 27, 26)");
  for (const [color, shown] of [
    ["0b5c8a", "rgb(11, 92, 138)"],
    ["rgb(1 2 3)", "rgb(1, 2, 3)"],
  ] as const) {
    await page.evaluate(`deskbell.update({ colour: "${color}" })`);
    await expect(visitor.button).toHaveCSS("background-color", shown);
  }
  expect(warnings).toEqual([]);
});

test("invalid settings warn once; plugin attributes are ignored", async ({ page, server, site, visitor }) => {
  const warnings = collectWarnings(page);
  const attributes = 'data-colour="brand" data-cfasync="false" data-location="footer" data-position="top"';
  site.addPage("/", plainPage(`<script src="${server.url}/widget.js" ${attributes}></script>`));
  await page.goto(site.url);
  await page.evaluate("deskbell.update({ colour: 'brand' }); deskbell.update({ fallback: '/contact' })");
  await expect
    .poll(() => [...warnings].sort())
    .toEqual([
      'Deskbell: invalid setting colour="brand". Use data-colour="#0b5c8a".',
      'Deskbell: invalid setting fallback="/contact". Use data-fallback-url="/contact".',
      'Deskbell: invalid setting position="top". Use data-position="left" or "right".',
    ]);
  await expect(visitor.button).toHaveCSS("background-color", "rgb(11, 92, 138)");
});

// biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
test("served React package installs in a new project", ({}, { outputDir }) => {
  mkdirSync(outputDir, { recursive: true });
  writeFileSync(`${outputDir}/package.json`, "{}");
  const archive = join(import.meta.dirname, "../../widget/dist/deskbell-react.tgz");
  execFileSync("npm", [
    "install",
    "--offline",
    "--legacy-peer-deps",
    "--no-audit",
    "--prefix",
    outputDir,
    archive,
  ]);
  const code = 'import { DeskbellChat } from "@deskbell/react"; console.log(typeof DeskbellChat)';
  expect(
    execFileSync("node", ["--input-type=module", "-e", code], { cwd: outputDir, encoding: "utf8" }),
  ).toBe("function\n");
  expect(readFileSync(`${outputDir}/node_modules/@deskbell/react/dist/index.d.ts`, "utf8")).toContain(
    "loggedOut",
  );
});
