import { useQuery } from "@tanstack/react-query";
import { Checkbox } from "../../ui/checkbox.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { ConsentScript } from "./consent-script.tsx";

/** Whether a number that staff save needs recorded consent before it's texted. */
export function useRequiresConsent(): boolean {
  const settings = useQuery(settingsQuery).data;
  return Boolean(settings?.needs_text_terms && settings.require_text_consent);
}

export function ConsentCheckbox(props: { checked: boolean; onChange: (checked: boolean) => void }) {
  return (
    <Checkbox
      label="This customer agreed to get texts about their service"
      hint={<ConsentScript />}
      {...props}
    />
  );
}
