/** Offers Deskbell's numbers as a contact card, with steps for bypassing silent mode. */
import { useQuery } from "@tanstack/react-query";
import { Button } from "../../../ui/button.tsx";
import { routingQuery } from "../../on-call/queries.ts";
import { settingsQuery } from "../queries.ts";
import { buildContactCard } from "./contact-card.ts";

export function SaveContact({ textNumber }: { textNumber: string | null | undefined }) {
  const business = useQuery(settingsQuery).data?.business_name ?? "";
  const { data: routing, isPending } = useQuery(routingQuery);
  const numbers = [...new Set([textNumber, routing?.call_number])].filter(
    (value) => typeof value === "string",
  );

  const save = () => {
    const href = URL.createObjectURL(new Blob([buildContactCard(business, numbers)], { type: "text/vcard" }));
    Object.assign(document.createElement("a"), { href, download: "Deskbell.vcf" }).click();
  };

  return (
    <>
      {numbers.length > 0 ? (
        <div>
          <Button busy={isPending} onClick={save}>
            Save as contact
          </Button>
        </div>
      ) : (
        <p>Add the number Deskbell texts and calls from to your contacts.</p>
      )}
      <p>
        <b>iPhone:</b> Open the contact and tap Edit → Ringtone → Emergency Bypass. For texts, do the same
        under Text Tone.
      </p>
      <p>
        <b>Android:</b> Star the contact, then allow starred contacts in Do Not Disturb.
      </p>
    </>
  );
}
