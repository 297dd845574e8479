// Builds the hashed widget bundles, the loader, the standalone chat page, and the demo, and packs the React component.
import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cp, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { fileURLToPath as path } from "node:url";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { type BuildOptions, build } from "esbuild";
import { minify } from "terser";
import { inlineCss } from "./inline-css.ts";
import { rewriteArrayCalls } from "./rewrite-array-calls.ts";

const root = new URL("..", import.meta.url);
const dist = new URL("dist/", root);

const baseOptions: BuildOptions = {
  bundle: true,
  minify: true,
  charset: "utf8",
  legalComments: "none",
  target: ["es2022", "chrome111", "firefox113", "safari16.4"],
  plugins: [inlineCss],
};

/** The loader runs in any browser with import(), and shows a fallback link if the widget can't run. */
const LEGACY_TARGET = { target: "es2017", supported: { "dynamic-import": true } };

/** Runs esbuild in memory, and returns its only output. */
async function compile(options: BuildOptions): Promise<string> {
  const [output] = (await build({ ...baseOptions, ...options, write: false })).outputFiles;
  assert(output, "esbuild produced no output");
  return output.text;
}

async function bundle(entry: string, options: BuildOptions) {
  const code = await compile({ entryPoints: [path(new URL(entry, root))], ...options });
  return minifyJs(code, options.format === "esm");
}

async function minifyJs(text: string, module = false) {
  const compress = {
    passes: 5,
    reduce_funcs: module,
    pure_getters: true,
    sequences: false,
    hoist_vars: module,
    hoist_funs: !module,
    if_return: !module,
    join_vars: !module,
    unsafe_methods: true,
    unsafe_arrows: true,
    keep_fargs: false,
    lhs_constants: false,
  };
  const { code } = await minify(text, { module, ecma: 2022, compress });
  assert(code, "Terser produced no output");
  return code;
}

/** Runs two passes, since array method calls can only be rewritten once dependencies are bundled in. */
async function bundleJsx(entry: string, jsx: string, define = {}) {
  const bundled = await compile({
    entryPoints: [path(new URL(entry, root))],
    format: "esm",
    minify: false,
    tsconfigRaw: {},
    jsx: "transform",
    jsxFactory: "h",
    jsxFragment: "Fragment",
    inject: [path(new URL(jsx, root))],
    define,
  });
  const rewritten = await compile({
    stdin: { contents: rewriteArrayCalls(bundled), resolveDir: path(root) },
    format: "esm",
  });
  return minifyJs(rewritten, true);
}

/** Content-hashed file names can be cached forever. */
function contentHash(code: string) {
  return createHash("sha256").update(code).digest("hex").slice(0, 8);
}

/** Writes a file with gzip and Brotli copies. */
async function emit(name: string, contents: string | Buffer) {
  const file = path(new URL(name, dist));
  const quality = { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } };
  await writeFile(file, contents);
  await writeFile(`${file}.gz`, await promisify(gzip)(contents, { level: 9 }));
  await writeFile(`${file}.br`, await promisify(brotliCompress)(contents, quality));
}

await rm(dist, { recursive: true, force: true });
await mkdir(new URL("widget/", dist), { recursive: true });
await mkdir(new URL("demo/", dist));
await mkdir(new URL("chat/", dist));

// Not precompressed, since the server fills in the template.
await cp(new URL("page/index.html.template", root), new URL("chat/index.html", dist));
const pageStyle = await compile({ entryPoints: [path(new URL("page/page.css", root))] });
await emit("chat/page.css", pageStyle);
await emit("chat/page.js", await bundle("src/page/page.ts", { format: "iife", ...LEGACY_TARGET }));
await emit("chat/icon.svg", await readFile(new URL("page/icon.svg", root)));

const modules = new Map<string, string>();
for (const file of await readdir(new URL("src/ui/strings/", root))) {
  modules.set(file.replace(".ts", ""), await bundle(`src/ui/strings/${file}`, { format: "esm" }));
}
const stringsHash = contentHash([...modules.values()].join());

/** Builds a lazy-loaded chunk and returns its hash. */
async function emitChunk(name: string, source = name) {
  const code = await bundleJsx(`src/${source}/${source}.ts`, "src/chunk-host.ts");
  await emit(`widget/${name}-${contentHash(code)}.js`, code);
  return contentHash(code);
}

const widgetCode = await bundleJsx("src/ui/main.tsx", "build/jsx.ts", {
  STRINGS_HASH: JSON.stringify(stringsHash),
  FILES_HASH: JSON.stringify(await emitChunk("files")),
  POST_CHAT_HASH: JSON.stringify(await emitChunk("after", "post-chat")),
});
const extras = await bundle("src/loader-extras/extras.ts", { format: "esm", ...LEGACY_TARGET });
// The widget embeds the hashes of its strings and chunks, so this hash covers them too.
const hash = contentHash(widgetCode + extras);
await emit(`widget/extras-${hash}.js`, extras);
for (const [locale, module] of modules) {
  const file = `widget/words-${locale}-${stringsHash}.js`;
  await emit(file, module);
  const { words } = await import(new URL(file, dist).href);
  const builtIn = await minifyJs(`BUILT_IN=${JSON.stringify([locale, words])}`);
  const code = widgetCode.replace("BUILT_IN", () => builtIn.slice("BUILT_IN=".length, -1));
  await emit(`widget/window${locale === "en" ? "" : `-${locale}`}-${hash}.js`, code);
}
const loader = await bundle("src/loader/loader.ts", {
  format: "iife",
  tsconfigRaw: {},
  ...LEGACY_TARGET,
  define: { PARTS_HASH: JSON.stringify(hash) },
});
// The server fills in the settings. The leading semicolon makes the script safe to concatenate.
await writeFile(new URL("widget.js", dist), `;${loader}`);

// `cargo install` builds only this workspace, and .npmrc would turn off a prepack script.
const react = path(new URL("../react", root));
execFileSync("npm", ["run", "--silent", "build"], { cwd: react, stdio: "inherit" });
const pack = ["pack", "--silent", "--pack-destination", path(dist), react];
const packed = execFileSync("npm", pack, { encoding: "utf8" }).trim();
await rename(new URL(packed, dist), new URL("deskbell-react.tgz", dist));

const demo = new URL("demo/", root);
for (const name of await readdir(demo)) {
  if (/\.(html|css|svg)$/.test(name)) {
    await emit(`demo/${name}`, await readFile(new URL(name, demo)));
  } else {
    await cp(path(new URL(name, demo)), path(new URL(`demo/${name}`, dist)));
  }
}
