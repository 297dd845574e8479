// Resolves `import css from "./some.css?inline"` to the minified stylesheet, with design token names shortened.
import { readFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { type Plugin, transform } from "esbuild";

const tokens = await readFile(new URL("../../tokens/tokens.css", import.meta.url), "utf8");
const names = new Set([...tokens.matchAll(/^\s*--([\w-]+):/gm)].map(([, name]) => name));
const shortNames = new Map([...names].map((name, index) => [name, index.toString(36)]));

export const inlineCss: Plugin = {
  name: "inline-css",
  setup(build) {
    build.onResolve({ filter: /\.css\?inline$/ }, ({ path, importer }) => ({
      path: resolve(dirname(importer), path.replace("?inline", "")),
      namespace: "inline-css",
    }));
    build.onLoad({ filter: /.*/, namespace: "inline-css" }, async ({ path }) => {
      const { code } = await transform(await readFile(path, "utf8"), { loader: "css", minify: true });
      const contents = code
        .trim()
        // esbuild leaves these spaces in custom properties.
        .replace(/([,:]) (?![;}])/g, "$1")
        .replace(/--([\w-]+)/g, (match, name) => `--${shortNames.get(name) ?? match.slice(2)}`);
      return { contents, loader: "text" };
    });
  },
};
