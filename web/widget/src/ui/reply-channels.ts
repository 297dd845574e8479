/** The channels a business uses for offline replies. */
import type { WidgetInfo } from "@deskbell/api-client";

export const hasReplyChannel = (info: WidgetInfo | null, channel: WidgetInfo["answers_by"][number]) =>
  !!info?.answers_by && info.answers_by.some((enabled) => enabled === channel);

export const isEmailOnly = (info: WidgetInfo | null) =>
  hasReplyChannel(info, "mail") && !hasReplyChannel(info, "text");
