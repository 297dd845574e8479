/** Lets a dialog save only what its user changed, so that leaving it open can't undo a teammate's edit. */
import { useState } from "react";
import { dropUnchanged } from "./merge.ts";

/** Compares with the values of the first render. Comparing with refetched data would make stale fields look edited. */
export function useChangedValues<Values>(values: Values): Partial<Values> {
  const [base] = useState(values);
  return dropUnchanged<Values>({ base, change: values }).change;
}
