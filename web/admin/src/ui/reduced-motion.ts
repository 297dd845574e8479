/** An explicit `behavior` in a scroll call overrides the stylesheet's reduced-motion rule. */
export function scrollBehavior(): ScrollBehavior {
  return matchMedia("(prefers-reduced-motion: reduce)").matches ? "instant" : "smooth";
}
