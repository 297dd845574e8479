/**
 * What the window hands to each part that it fetches, and what JSX becomes there. A window may meet the part of a later
 * release: add to this and to the parts' contracts, change nothing.
 */
import type { VNode } from "preact";

export interface Host {
  /** A part draws with the window's Preact. */
  h(type: unknown, props: object | null, ...children: unknown[]): VNode;
  api: URL;
  root: ShadowRoot;
  redraw(): void;
  /** Adds to the window's style. */
  style(css: string): void;
}

export let h: Host["h"];

export const Fragment = ({ children }: { children: unknown }) => children;

export function drawWith(host: Host): void {
  h = host.h;
}
