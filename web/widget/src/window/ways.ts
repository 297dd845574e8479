/** The channels a business uses for offline replies. */
import type { WidgetInfo } from "@deskbell/api-client";

export const answersBy = (info: WidgetInfo | null, way: WidgetInfo["answers_by"][number]) =>
  !!info?.answers_by && info.answers_by.some((one) => one === way);

export const mailsOnly = (info: WidgetInfo | null) => answersBy(info, "mail") && !answersBy(info, "text");
