/** Shows the delivery reason and suggested fix. */
import { OperatorDetails } from "../../ui/disclosure.tsx";
import type { Delivery } from "./types.ts";

export function DeliveryExplanation({ delivery: { explanation, code } }: { delivery: Delivery }) {
  if (!explanation && !code) {
    return null;
  }
  return (
    <div>
      <p>
        <strong>{explanation?.title ?? "The carrier reported an error."}</strong>{" "}
        {explanation?.remedy ?? "Send another test."}
      </p>
      {code && <OperatorDetails>The provider returned code {code}.</OperatorDetails>}
    </div>
  );
}
