/** The widget's own shadow root, isolated from both page and button styles, which it shares with its chunks. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { h } from "../../build/jsx.ts";
import type { Launcher } from "../contract.ts";
import type { PostChatHost } from "../post-chat/contract.ts";
import { addStyle } from "../style.ts";
import { styles } from "./style.ts";

export function createHost(launcher: Launcher, api: URL, redraw: () => void): PostChatHost {
  const container = document.createElement("div");
  launcher.frame.prepend(container);
  const root = container.attachShadow({ mode: "open" });
  applyTheme(launcher, root);

  let css = "";
  const style = (extraCss: string) => {
    css += extraCss;
    addStyle(root, css);
  };
  style(styles);

  return { h, api, root, redraw, style, useLayoutEffect, useRef };
}

export function applyTheme({ host }: Launcher, root: ShadowRoot): void {
  (root.host as HTMLElement).dataset.theme = host.dataset.theme ?? "auto";
}
