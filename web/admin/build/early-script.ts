// Adds src/early.ts as a classic script. Vite would merge a second module into the main bundle.
import { join } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vite";

const SOURCE = join(import.meta.dirname, "../src/early.ts");

export function earlyScript(): Plugin {
  let fileName = "";

  return {
    name: "deskbell-early-script",
    apply: "build",
    async renderStart() {
      const built = await build({
        entryPoints: [SOURCE],
        bundle: true,
        write: false,
        target: "es2022",
        minify: true,
      });
      const source = built.outputFiles[0]?.text;
      if (!source) {
        throw new Error("esbuild produced no output");
      }

      fileName = this.getFileName(this.emitFile({ type: "asset", name: "early.js", source }));
    },
    transformIndexHtml: () => [{ tag: "script", attrs: { src: `/${fileName}` }, injectTo: "head-prepend" }],
  };
}
