// Renders the PNG icons from their SVG sources, using $CHROMIUM or /usr/bin/chromium. The output is committed so the
// build doesn't need a browser. Run this after changing an SVG.
import { readFile, writeFile } from "node:fs/promises";
import { chromium } from "playwright-core";

const ICONS = [
  { name: "icon-192.png", from: "../public/icon.svg", size: 192 },
  { name: "icon-512.png", from: "../public/icon.svg", size: 512 },
  { name: "icon-maskable-512.png", from: "icon-maskable.svg", size: 512 },
  { name: "icon-apple-180.png", from: "icon-maskable.svg", size: 180 },
];

const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
for (const { name, from, size } of ICONS) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  const svg = await readFile(new URL(from, import.meta.url), "utf8");
  await page.setContent(`<style>body{margin:0}svg{display:block}</style>${svg}`);
  const png = await page.screenshot({ omitBackground: true });
  await writeFile(new URL(`../public/${name}`, import.meta.url), png);
  await page.close();
}
await browser.close();
