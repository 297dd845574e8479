// Copies the API reference page and its viewer, RapiDoc, to dist.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

const dist = new URL("dist/", import.meta.url);
const viewer = new URL(import.meta.resolve("rapidoc"));
const script = readFileSync(viewer);
const licenses = ["../LICENSE.txt", "rapidoc-min.js.LICENSE.txt"].map((name) => new URL(name, viewer));

const files = {
  "index.html": readFileSync(new URL("index.html", import.meta.url)),
  "rapidoc-min.js": script,
  "rapidoc-min.js.gz": gzipSync(script, { level: 9 }),
  "rapidoc-min.js.LICENSE.txt": Buffer.concat(licenses.map((file) => readFileSync(file))),
};

mkdirSync(dist, { recursive: true });
for (const [name, contents] of Object.entries(files)) {
  const file = new URL(name, dist);
  // Touching an unchanged file would make Cargo rebuild every service.
  if (!existsSync(file) || !contents.equals(readFileSync(file))) {
    writeFileSync(file, contents);
  }
}
