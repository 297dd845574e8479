/** Whether texts arrive, in one line: what became of the latest one. */
import { useQuery } from "@tanstack/react-query";
import { Notice } from "../../ui/notice.tsx";
import { Ago } from "../../ui/time.tsx";
import { latestDeliveriesQuery } from "./data.ts";
import type { Delivery } from "./types.ts";
import { isForCustomer, isMail } from "./way.ts";

export function LastText({ isOn }: { isOn: boolean }) {
  const { data, isPending } = useQuery(latestDeliveriesQuery);
  // In its place from the start, so that nothing below it moves.
  if (isPending) return <Notice>Looking whether texts arrive…</Notice>;
  if (!data) return null;
  const { deliveries } = data;
  if (deliveries.length === 0)
    return <Notice>No text has been sent yet. Send a test to see one arrive.</Notice>;
  // A customer's landline says nothing about whether the company is alerted.
  const alerts = deliveries.filter((one) => !isForCustomer(one) && !isMail(one));
  const last = alerts.find(({ step }) => step === "delivered" || step === "failed");
  if (!last) return null;
  const who = <bdi>{last.recipient?.name ?? "somebody who was removed"}</bdi>;
  if (last.step === "delivered")
    return (
      <Notice kind={isOn ? "good" : "warning"}>
        <p>
          <b>{isOn ? "Texts arrive." : "Texts are off."}</b> The last one reached {who} after {took(last)},{" "}
          <Ago at={last.updated_at} />.
        </p>
      </Notice>
    );
  const { explanation } = last;
  return (
    <Notice kind="warning">
      <p>
        <b>The last text did not arrive.</b> It was for {who}, <Ago at={last.updated_at} />.{" "}
        {explanation && `${explanation.title} ${explanation.remedy}`}
      </p>
    </Notice>
  );
}

/** What quiet hours held back was under way only afterwards. */
function took({ created_at, due_at, updated_at }: Delivery): string {
  const begun = Math.max(Date.parse(created_at), Date.parse(due_at));
  const seconds = Math.max(1, Math.round((Date.parse(updated_at) - begun) / 1_000));
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}
