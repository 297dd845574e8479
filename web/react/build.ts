// Bundles the component and emits its type declarations.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { build } from "esbuild";

const resolvePath = (path: string) => join(import.meta.dirname, path);

await build({
  entryPoints: [resolvePath("src/index.tsx")],
  outfile: resolvePath("dist/index.js"),
  bundle: true,
  minify: true,
  format: "esm",
  target: "es2022",
  external: ["react"],
});
execFileSync("tsc", ["-p", resolvePath("tsconfig.build.json")], { stdio: "inherit" });
