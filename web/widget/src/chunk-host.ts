/**
 * The host interface and JSX factory for lazy-loaded chunks. An old widget may load a newer chunk, so only make
 * additive changes here and in the chunks' contracts.
 */
import type { VNode } from "preact";

export interface ChunkHost {
  /** Chunks render with the widget's copy of Preact. */
  h(type: unknown, props: object | null, ...children: unknown[]): VNode;
  api: URL;
  root: ShadowRoot;
  redraw(): void;
  /** Appends to the widget's stylesheet. */
  style(css: string): void;
}

export let h: ChunkHost["h"];

export const Fragment = ({ children }: { children: unknown }) => children;

export function setJsxFactory(host: ChunkHost): void {
  h = host.h;
}
