// Builds the service worker last, because it embeds the list of all other assets.
import { createHash } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vite";

const SOURCE = join(import.meta.dirname, "../src/worker/sw.ts");
const PUBLIC = join(import.meta.dirname, "../public/");
const PAGE = "index.html";
/** Files that aren't needed offline or are only used by the build. */
const PRECACHE_EXCLUDE = /^assets\/manifest\.json$|^manual\/|^icon-.*\.png$/;

export function serviceWorker(): Plugin {
  return {
    name: "deskbell-service-worker",
    apply: "build",
    enforce: "post",
    async generateBundle(_, bundle) {
      const page = bundle[PAGE];
      if (page?.type !== "asset") {
        throw new Error("index.html is missing from the bundle");
      }

      const names = [...Object.keys(bundle), ...(await readdir(PUBLIC))].filter(
        (name) => !PRECACHE_EXCLUDE.test(name),
      );
      const files = names.sort().map((name) => `/${name}`);

      const built = await build({
        entryPoints: [SOURCE],
        bundle: true,
        write: false,
        format: "iife",
        target: "es2022",
        minify: true,
        define: {
          SHELL_FILES: JSON.stringify(files),
          PAGE_SHA256: JSON.stringify(createHash("sha256").update(page.source).digest("hex")),
        },
      });
      const source = built.outputFiles[0]?.text;
      if (!source) {
        throw new Error("esbuild produced no output");
      }

      this.emitFile({ type: "asset", fileName: "sw.js", source });
    },
  };
}
