/** Starts each test at the same date in Node.js, its pages and their service worker. Time then runs normally. */

/** A Wednesday morning. */
const START = Date.parse("2026-12-16T10:00:00Z");
const RealDate = Date;
let offsetMs = 0;

/** Also runs in the browser, so it uses nothing from this module. Unlike `page.clock`, it leaves timers alone. */
function shiftDate(byMs: number): void {
  const Real = Date;
  const overrides = { now: () => Real.now() + byMs };
  globalThis.Date = new Proxy(Real, {
    construct: (target, args, type) =>
      Reflect.construct(target, args.length ? args : [overrides.now()], type),
    get: (target, key) => Reflect.get(key === "now" ? overrides : target, key),
    set: (target, key, value) => Reflect.set(key === "now" ? overrides : target, key, value),
  });
}

/** Returns a function that restores the real date. */
export function startAtFixedDate(): () => void {
  offsetMs = START - RealDate.now();
  shiftDate(offsetMs);
  return () => {
    offsetMs = 0;
    globalThis.Date = RealDate;
  };
}

/** Gives a page or a service worker the date of this process. */
export const clockScript = () => `(${shiftDate})(${offsetMs});`;
