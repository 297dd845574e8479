// Reports gzipped sizes of the widget and admin panel, and fails if any is over budget.
import { readdir, readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { firstRoute } from "../../admin/build/size.mjs";

const web = new URL("../..", import.meta.url);
const modules = new URL("widget/dist/widget/", web);
const files = (await readdir(modules)).filter((name) => name.endsWith(".js"));

const gzipped = (content) => gzipSync(content, { level: 9 }).length;
const weigh = async (url) => gzipped(await readFile(url));
const windows = files
  .filter((name) => name.startsWith("window-"))
  .map((name) => weigh(new URL(name, modules)));
const part = (name) =>
  weigh(
    new URL(
      files.find((file) => file.startsWith(`${name}-`)),
      modules,
    ),
  );

const loader = await readFile(new URL("widget/dist/widget.js", web), "utf8");
const served = { colour: "#0b5c8a", src: "https://chat.example.com/widget.js" };
const sizes = [
  ["loader", gzipped(loader.replace("__SERVED__", JSON.stringify(served))), 4_000],
  ["widget (largest locale)", Math.max(...(await Promise.all(windows))), 32_000],
  ["features loaded on typing", await part("later"), 5_000],
  ["attachments", await part("files"), 13_500],
  ["ratings and transcripts", await part("after"), 5_000],
  ["identity verification", await part("login"), 1_500],
  ["React wrapper", await weigh(new URL("react/dist/index.js", web)), 1_000],
  ["admin panel (initial load)", await firstRoute(), 220_000],
];
for (const [what, size, limit] of sizes) {
  console.log(`${what.padEnd(32)} ${String(size).padStart(6)} of ${limit} bytes gzip`);
  if (size > limit) process.exitCode = 1;
}
