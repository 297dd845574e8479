// JSX factory. Passes children as one value, since Preact would collect varargs with an `Array.prototype` method.
import { createElement, Fragment } from "preact";

export { Fragment };

export function h(type, props, ...children) {
  return createElement(type, props, children.length > 1 ? children : children[0]);
}
