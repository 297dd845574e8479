/** The button in the corner of the page, in a shadow root of its own. */
import { addStyle } from "../style.ts";
import css from "./loader.css?inline";

type Button = [
  host: HTMLElement,
  /** Carries the direction and the place. */
  frame: HTMLElement,
  button: HTMLElement,
  /** Says that the chat cannot be loaded. */
  note: HTMLAnchorElement,
];

export function append<K extends keyof HTMLElementTagNameMap>(
  parent: Node,
  tag: K,
): HTMLElementTagNameMap[K] {
  return parent.appendChild(document.createElement(tag));
}

/** Tells screen readers and the style. The properties of the same names are missing in Firefox before 119. */
export function aria(element: Element, name: string, value: string | boolean): void {
  element.setAttribute(`aria-${name}`, value as string);
}

export function drawButton(): Button {
  const host = document.createElement("deskbell-chat");
  const root = host.attachShadow({ mode: "open" });
  addStyle(root, css);

  const frame = append(root, "section");
  frame.className = "at";
  const button = append(frame, "button");
  append(button, "i");
  return [host, frame, button, append(append(frame, "output"), "a")];
}
