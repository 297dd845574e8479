/** A two-page, server-rendered and hydrated site with the chat widget in its shared layout. */
import { createElement as h, type MouseEvent, useEffect, useState } from "react";
import { DeskbellChat } from "../../react/dist/index.js";

export interface ShopProps {
  path: string;
  /** URL of the widget loader. */
  chat: string;
}

export function Shop({ path, chat }: ShopProps) {
  const [at, setAt] = useState(path);
  useEffect(() => {
    const arrived = () => setAt(location.pathname);
    window.addEventListener("popstate", arrived);
    return () => window.removeEventListener("popstate", arrived);
  }, []);
  const go = (event: MouseEvent<HTMLAnchorElement>) => {
    event.preventDefault();
    history.pushState(null, "", event.currentTarget.href);
    setAt(location.pathname);
  };
  // Supports testing logout both with and without a page load.
  const [user, setUser] = useState(path === "/account" ? "Ann" : undefined);
  const [title, href, label] = at === "/" ? ["Shop", "/about", "About"] : ["About", "/", "Shop"];
  return h(
    "html",
    { lang: "en", "data-chat": chat },
    h("head", null, h("title", null, title), h("link", { rel: "icon", href: "data:," })),
    h(
      "body",
      null,
      h("main", { key: at }, h("h1", null, title), h("a", { href, onClick: go }, label)),
      user && h("button", { type: "button", onClick: () => setUser(undefined) }, "Log out"),
      h(DeskbellChat, {
        src: chat,
        colour: "#0b5c8a",
        ...(user && { name: user }),
        loggedOut: path === "/bye",
      }),
      h("script", { src: "/app.js", async: true }),
    ),
  );
}
