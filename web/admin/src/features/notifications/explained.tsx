/** Shows the delivery reason and suggested fix. */
import { ForTheServer } from "../../ui/fold.tsx";
import type { Delivery } from "./types.ts";

export function Explained({ delivery: { explanation, code } }: { delivery: Delivery }) {
  if (!explanation && !code) return null;
  return (
    <div>
      <p>
        <strong>{explanation?.title ?? "The carrier reported an error."}</strong>{" "}
        {explanation?.remedy ?? "Send another test."}
      </p>
      {code && <ForTheServer>The provider returned code {code}.</ForTheServer>}
    </div>
  );
}
