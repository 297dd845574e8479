/** Fake widget settings endpoints. */
import { unescape as percentDecode } from "node:querystring";
import { orgOf } from "./organization-state.ts";
import { ok, problem, route } from "./route-helpers.ts";

/** "checkout" and "https://example.com/Checkout/?x=1" both become `/checkout`. */
function normalizePath(input: string): string {
  const path = input.replace(/^https?:\/\/[^/]*|[?#].*/g, "").replace(/^\/|\/$/g, "");
  return `/${percentDecode(path).toLowerCase()}`;
}

export const WIDGET_SETTINGS_ROUTES = [
  route("GET", "/site", ({ db }) => ok(orgOf(db).site)),
  route("PUT", "/site", ({ db, body }) => {
    const org = orgOf(db);
    if (body.version !== org.site.version) {
      return problem("settings_changed");
    }
    const site = body as typeof org.site;
    const hidden_on = (site.widget.hidden_on ?? []).map(normalizePath);
    const bad = hidden_on.findIndex((path) => path.length > 200);
    if (bad >= 0) {
      return problem("long_hidden_page", { "hidden_on/0": `hidden_on/${bad}` });
    }
    const home = hidden_on.findIndex(
      (path, index) => path === "/" && /[?#]/.test(site.widget.hidden_on?.[index] ?? ""),
    );
    if (home >= 0) {
      return problem("query_only_hidden_page", { "hidden_on/0": `hidden_on/${home}` });
    }
    org.site = { ...site, widget: { ...site.widget, hidden_on }, version: org.site.version + 1 };
    return ok(org.site);
  }),
  route("GET", "/site/installations", ({ db }) => ok({ installations: orgOf(db).installations })),
  route("GET", "/site/snippet", ({ db }) => {
    const { chatUrl } = orgOf(db);
    const attributes = `src="${chatUrl}/widget.js"`;
    return ok({
      html: `<script ${attributes} async></script>`,
      react: `import { DeskbellChat } from "@deskbell/react";\n\n<DeskbellChat ${attributes} />`,
      react_install: `curl -fO ${chatUrl}/deskbell-react.tgz\nnpm install ./deskbell-react.tgz`,
      page_url: `${chatUrl}/chat`,
      local_only: new URL(chatUrl).hostname === "localhost",
    });
  }),
];
