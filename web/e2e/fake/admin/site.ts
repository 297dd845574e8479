/** Fake widget settings endpoints. */
import { unescape as decoded } from "node:querystring";
import { officeOf } from "./office.ts";
import { ok, problem, route } from "./route.ts";

/** "checkout" and "https://example.com/Checkout/?x=1" both become `/checkout`. */
function pathOf(typed: string): string {
  const path = typed.replace(/^https?:\/\/[^/]*|[?#].*/g, "").replace(/^\/|\/$/g, "");
  return `/${decoded(path).toLowerCase()}`;
}

const ONLY_QUERY =
  "a page with a path of its own, such as /checkout: with only ? or # it cannot be told from the home page";

export const SITE = [
  route("GET", "/site", ({ desk }) => ok(officeOf(desk).site)),
  route("PUT", "/site", ({ desk, body }) => {
    const office = officeOf(desk);
    if (body.version !== office.site.version)
      return problem(409, "settings_changed", "somebody has changed the settings meanwhile");
    const site = body as typeof office.site;
    const hidden_on = (site.widget.hidden_on ?? []).map(pathOf);
    const bad = hidden_on.findIndex((path) => path.length > 200);
    if (bad >= 0)
      return problem(422, "invalid_body", "write a page like /checkout", `/widget/hidden_on/${bad}`);
    const home = hidden_on.findIndex(
      (path, at) => path === "/" && /[?#]/.test(site.widget.hidden_on?.[at] ?? ""),
    );
    if (home >= 0) return problem(422, "invalid_body", ONLY_QUERY, `/widget/hidden_on/${home}`);
    office.site = { ...site, widget: { ...site.widget, hidden_on }, version: office.site.version + 1 };
    return ok(office.site);
  }),
  route("GET", "/site/installations", ({ desk }) => ok({ installations: officeOf(desk).installations })),
  route("GET", "/site/snippet", ({ desk }) => {
    const { chatUrl } = officeOf(desk);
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
