import type { WidgetInfo } from "@deskbell/api-client";

/** Whether texts take a checked box, shown or not. Older servers only say so while they show it. */
export const isOptInOnly = (info: WidgetInfo | null) => info?.sms_opt_in_only || info?.sms_consent_required;
