/** A two-page, server-rendered and hydrated site with the chat widget in its shared layout. */
import { createElement as h, type MouseEvent, useEffect, useState } from "react";
import { DeskbellChat } from "../../react/dist/index.js";

interface ShopProps {
  path: string;
  /** URL of the widget loader. */
  chat: string;
}

export function Shop({ path, chat }: ShopProps) {
  const [currentPath, setCurrentPath] = useState(path);
  useEffect(() => {
    const onPopState = () => setCurrentPath(location.pathname);
    window.addEventListener("popstate", onPopState);
    return () => window.removeEventListener("popstate", onPopState);
  }, []);
  const navigate = (event: MouseEvent<HTMLAnchorElement>) => {
    event.preventDefault();
    history.pushState(null, "", event.currentTarget.href);
    setCurrentPath(location.pathname);
  };
  // Supports testing logout both with and without a page load.
  const [user, setUser] = useState(path === "/account" ? "Ann" : undefined);
  const [title, href, label] = currentPath === "/" ? ["Shop", "/about", "About"] : ["About", "/", "Shop"];
  return h(
    "html",
    { lang: "en", "data-chat": chat },
    h("head", null, h("title", null, title), h("link", { rel: "icon", href: "data:," })),
    h(
      "body",
      null,
      h("main", { key: currentPath }, h("h1", null, title), h("a", { href, onClick: navigate }, label)),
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
