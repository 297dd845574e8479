// Reports gzipped sizes of the widget and admin panel, and fails if any is over budget.
import { readdir, readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { measureFirstRoute } from "../../admin/build/size.mjs";

const web = new URL("../..", import.meta.url);
const modules = new URL("widget/dist/widget/", web);
const files = (await readdir(modules)).filter((name) => name.endsWith(".js"));

const gzipSize = (content) => gzipSync(content, { level: 9 }).length;
const fileSize = async (url) => gzipSize(await readFile(url));
const widgetSizes = files
  .filter((name) => name.startsWith("window-"))
  .map((name) => fileSize(new URL(name, modules)));
const chunkSize = (name) =>
  fileSize(
    new URL(
      files.find((file) => file.startsWith(`${name}-`)),
      modules,
    ),
  );

const loader = await readFile(new URL("widget/dist/widget.js", web), "utf8");
const served = { colour: "#0b5c8a", src: "https://chat.example.com/widget.js" };
const sizes = [
  ["loader", gzipSize(loader.replace("__SERVED__", JSON.stringify(served))), 4_500],
  ["widget (largest locale)", Math.max(...(await Promise.all(widgetSizes))), 32_000],
  ["attachments", await chunkSize("files"), 15_000],
  ["ratings and transcripts", await chunkSize("after"), 5_500],
  ["React wrapper", await fileSize(new URL("react/dist/index.js", web)), 1_000],
  ["admin panel (initial load)", await measureFirstRoute(), 220_000],
];
for (const [label, size, limit] of sizes) {
  console.log(`${label.padEnd(32)} ${String(size).padStart(6)} of ${limit} bytes gzip`);
  if (size > limit) {
    process.exitCode = 1;
  }
}
