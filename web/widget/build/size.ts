// Reports gzipped sizes of the widget and admin panel, and fails if any is over budget.
import assert from "node:assert";
import { readdir, readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { measureFirstRoute } from "../../admin/build/size.ts";

const web = new URL("../..", import.meta.url);
const modules = new URL("widget/dist/widget/", web);
const files = (await readdir(modules)).filter((name) => name.endsWith(".js"));

const gzipSize = (content: string | Buffer) => gzipSync(content, { level: 9 }).length;
const fileSize = async (url: URL) => gzipSize(await readFile(url));

/** The size of the largest build of a chunk. The widget has one per language. */
async function chunkSize(name: string): Promise<number> {
  const builds = files.filter((file) => file.startsWith(`${name}-`));
  assert(builds.length > 0, `the ${name} chunk wasn't built`);
  return Math.max(...(await Promise.all(builds.map((file) => fileSize(new URL(file, modules))))));
}

const loader = await readFile(new URL("widget/dist/widget.js", web), "utf8");
const served = { colour: "#0b5c8a", src: "https://chat.example.com/widget.js" };
const sizes: [label: string, size: number, limit: number][] = [
  ["loader", gzipSize(loader.replace("__SERVED__", JSON.stringify(served))), 4_500],
  ["widget (largest locale)", await chunkSize("window"), 32_000],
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
