// Renders docs/ to /manual, so the panel can link to the guides for the installed version.
import { readdir, readFile } from "node:fs/promises";
import { Marked } from "marked";
import { gfmHeadingId } from "marked-gfm-heading-id";
import type { Plugin } from "vite";

const DOCS = new URL("../../../docs/", import.meta.url);
const STYLES = ["../../tokens/tokens.css", "manual.css"].map((path) => new URL(path, import.meta.url));

/** Only `docs/` is served, so a page names any other file of the repository instead of linking to it. */
function manualLink(href: string): string {
  if (href.startsWith("../")) {
    throw new Error(`The link to ${href} leaves the manual.`);
  }
  // An example page is served as text, so that it's shown instead of run.
  return href.replace(/\.html$/, ".html.txt").replace(/\.md(?=#|$)/, ".html");
}

const markdown = new Marked(gfmHeadingId(), {
  walkTokens(token) {
    if (token.type === "link" && !/^([a-z]+:|#|\/)/.test(token.href)) {
      token.href = manualLink(token.href);
    }
  },
});

async function renderPage(file: URL): Promise<string> {
  const body = markdown.parse(await readFile(file, "utf8"), { async: false });
  const title = /<h1[^>]*>(.*?)</.exec(body)?.[1] ?? "Manual";
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${title} · Deskbell</title>
<link rel="stylesheet" href="/manual/manual.css">
<nav><a href="/">Deskbell</a> · <a href="/manual/README.html">All guides</a></nav>
<main>${body}</main>`;
}

export function manual(): Plugin {
  return {
    name: "deskbell-manual",
    apply: "build",
    async generateBundle() {
      const emit = (name: string, source: string | Uint8Array) =>
        this.emitFile({ type: "asset", fileName: `manual/${name}`, source });

      const images = new Set<string>();
      for (const name of await readdir(DOCS, { recursive: true })) {
        if (name.endsWith(".html")) {
          emit(`${name}.txt`, await readFile(new URL(name, DOCS)));
        }
        if (!name.endsWith(".md")) {
          continue;
        }
        const page = await renderPage(new URL(name, DOCS));
        emit(name.replace(/md$/, "html"), page);
        for (const [path] of page.matchAll(/(?<=src=")images\/[^"]+/g)) {
          images.add(path);
        }
      }

      for (const path of images) {
        emit(path, await readFile(new URL(path, DOCS)));
      }
      emit("manual.css", Buffer.concat(await Promise.all(STYLES.map((file) => readFile(file)))));
    },
  };
}
