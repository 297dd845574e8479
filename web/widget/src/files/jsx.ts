/** What JSX becomes in this part. */
import type { Host } from "./contract.ts";

export let h: Host["h"];

export const Fragment = ({ children }: { children: unknown }) => children;

export function drawWith(host: Host): void {
  h = host.h;
}
