// Measures the gzipped size of everything Live Chat, the first page after login, loads before it renders.
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import type { Manifest } from "vite";

const dist = new URL("../dist/", import.meta.url);
const chunks: Manifest = JSON.parse(await readFile(new URL("assets/manifest.json", dist), "utf8"));

const files = new Set(["index.html"]);
function visit(key: string) {
  const chunk = chunks[key];
  if (!chunk) {
    throw new Error(`${key} is not in the manifest`);
  }
  if (files.has(chunk.file)) {
    return;
  }
  files.add(chunk.file);
  for (const css of chunk.css ?? []) {
    files.add(css);
  }
  for (const next of chunk.imports ?? []) {
    visit(next);
  }
}
visit("index.html");

export async function measureFirstRoute() {
  const sizes = await Promise.all(
    [...files].map(async (file) => gzipSync(await readFile(new URL(file, dist)), { level: 9 }).length),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}
