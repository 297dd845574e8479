/** The chat button, rendered in its own shadow root. */
import { addStyle } from "../style.ts";
import css from "./loader.css?inline";
import { followVisibleArea } from "./visible-area.ts";

type ButtonElements = [
  host: HTMLElement,
  /** Sets text direction and position. */
  frame: HTMLElement,
  button: HTMLElement,
  /** The fallback link shown if the widget fails to load. */
  note: HTMLAnchorElement,
];

/** Copy-protection and fast-tap scripts cancel these outside form fields, and can't see the fields in a shadow root. */
const CONTAINED_EVENTS = ["mousedown", "pointerdown", "touchend", "contextmenu", "copy", "cut"];

export function append<K extends keyof HTMLElementTagNameMap>(
  parent: Node,
  tag: K,
): HTMLElementTagNameMap[K] {
  return parent.appendChild(document.createElement(tag));
}

/** Uses attributes, which the CSS also reads. Firefox before 119 lacks the ARIA properties. */
export function setAria(element: Element, name: string, value: string | boolean): void {
  element.setAttribute(`aria-${name}`, value as string);
}

export function createButton(): ButtonElements {
  const host = document.createElement("deskbell-chat");
  const root = host.attachShadow({ mode: "open" });
  addStyle(root, css);
  for (const type of CONTAINED_EVENTS) {
    host.addEventListener(type, (event) => event.stopPropagation());
  }

  const area = append(root, "div");
  area.className = "area";
  followVisibleArea(host, area);
  const frame = append(area, "section");
  frame.className = "at";
  const button = append(frame, "button");
  append(button, "i");
  return [host, frame, button, append(append(frame, "output"), "a")];
}
