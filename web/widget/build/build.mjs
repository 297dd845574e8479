// Builds the window under a hashed name, the loader that knows this name, the chat's page and the demo; compresses them.
import { createHash } from "node:crypto";
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { build } from "esbuild";
import { minify } from "terser";
import { inlineCss } from "./inline-css.mjs";
import { ownLists } from "./own-lists.mjs";

const root = new URL("..", import.meta.url);
const dist = new URL("dist/", root);
const path = (url) => fileURLToPath(url);

const shared = {
  bundle: true,
  minify: true,
  write: false,
  charset: "utf8",
  legalComments: "none",
  target: ["es2022", "chrome111", "firefox113", "safari16.4"],
  plugins: [inlineCss],
};

/** Every browser that has import() can read the loader, which offers a link where the window cannot be read. */
const ANY_BROWSER = { target: "es2017", supported: { "dynamic-import": true } };

async function bundle(entry, options) {
  const { outputFiles } = await build({ ...shared, entryPoints: [path(new URL(entry, root))], ...options });
  return shortened(outputFiles[0].text, options.format === "esm");
}

async function shortened(text, module) {
  const compress = {
    passes: 5,
    reduce_funcs: false,
    pure_getters: true,
    sequences: false,
    hoist_vars: true,
    lhs_constants: false,
  };
  const { code } = await minify(text, { module, ecma: 2022, compress });
  return code;
}

/** The window is bundled twice: its lists can be taken from the page's hands only when everything is in one text. */
async function bundleWindow(wordsFiles) {
  const whole = await build({
    ...shared,
    entryPoints: [path(new URL("src/window/main.tsx", root))],
    format: "esm",
    minify: false,
    tsconfigRaw: {},
    jsx: "transform",
    jsxFactory: "h",
    jsxFragment: "Fragment",
    inject: [path(new URL("jsx.mjs", import.meta.url))],
    define: { WORDS_FILES: JSON.stringify(wordsFiles) },
  });
  const code = ownLists(whole.outputFiles[0].text);
  const { outputFiles } = await build({
    ...shared,
    stdin: { contents: code, resolveDir: path(root) },
    format: "esm",
  });
  return shortened(outputFiles[0].text, true);
}

/** Writes a module under a name that changes with its content, so that it may be kept for ever. */
async function emitHashed(name, code) {
  const hash = createHash("sha256").update(code).digest("hex").slice(0, 12);
  const file = `${name}-${hash}.js`;
  await emit(`widget/${file}`, code);
  return file;
}

/** Writes a file and its compressed forms. */
async function emit(name, contents) {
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

// The server fills it in, so it has no compressed forms.
await cp(new URL("page/index.html.template", root), new URL("chat/index.html", dist));
const pageStyle = await build({ ...shared, entryPoints: [path(new URL("page/page.css", root))] });
await emit("chat/page.css", pageStyle.outputFiles[0].text);
await emit("chat/page.js", await bundle("src/page/page.ts", { format: "iife", ...ANY_BROWSER }));
await emit("chat/icon.svg", await readFile(new URL("page/icon.svg", root)));

const words = {};
for (const file of await readdir(new URL("src/window/words/", root))) {
  const locale = file.replace(".ts", "");
  if (locale === "en") continue;
  const code = await bundle(`src/window/words/${file}`, { format: "esm" });
  words[locale] = `./${await emitHashed(`words-${locale}`, code)}`;
}

const windowFile = await emitHashed("window", await bundleWindow(words));
const loader = await bundle("src/loader/loader.ts", {
  format: "iife",
  tsconfigRaw: {},
  ...ANY_BROWSER,
  define: { WINDOW_FILE: JSON.stringify(`widget/${windowFile}`) },
});
await emit("widget.js", loader);

const demo = new URL("demo/", root);
for (const name of await readdir(demo)) {
  if (/\.(html|css|svg)$/.test(name)) await emit(`demo/${name}`, await readFile(new URL(name, demo)));
  else await cp(path(new URL(name, demo)), path(new URL(`demo/${name}`, dist)));
}
