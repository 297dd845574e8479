import type { VNode } from "preact";

export function h(type: unknown, props: object | null, ...children: unknown[]): VNode;
