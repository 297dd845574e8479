// JSX factory. Passes children as one value, since Preact would collect varargs with an `Array.prototype` method.
import { type ComponentChild, createElement, Fragment, type FunctionComponent, type VNode } from "preact";

export { Fragment };

export function h(type: unknown, props: object | null, ...children: ComponentChild[]): VNode {
  return createElement(type as FunctionComponent, props, children.length > 1 ? children : children[0]);
}
