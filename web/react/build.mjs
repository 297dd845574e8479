// Bundles the component and emits its type declarations.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const resolvePath = (path) => fileURLToPath(new URL(path, import.meta.url));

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
