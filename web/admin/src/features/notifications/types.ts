/** Aliases for the notification API schemas. */
import type { Schemas } from "@deskbell/api-client/admin";

export type Recipient = Schemas["Recipient"];
export type DisabledReason = Schemas["DisabledReason"];
export type EmailWhen = Schemas["MailWhen"];
export type Senders = Omit<Schemas["Recipients"], "recipients">;
export type RecipientRole = Schemas["RecipientRole"];
export type NoticeType = Schemas["NoticeType"];
/** Any `NoticeType`, plus kinds that can't be turned off, such as tests. */
export type NoticeKind = Schemas["NoticeKind"];
export type Delivery = Schemas["Delivery"];
export type DeliveryPage = Schemas["DeliveryPage"];
export type Attempt = Schemas["Attempt"];
export type DeliveryStep = Schemas["Step"];
export type QuietHours = Schemas["QuietHours"];
export type Weekly = Schemas["Weekly"];
export type Slot = Schemas["Slot"];
export type TestStatus = Schemas["TestStatus"];
export type Settings = Schemas["NotificationSettings"];
export type CustomerTexts = Schemas["CustomerTexts"];
export type Preview = Schemas["Previewed"];
export type Spend = Schemas["Spend"];
export type Money = Schemas["Cost"];
export type ParsedPhone = Schemas["ParsedPhone"];

/** Excludes the version and derived fields. */
export type SettingsValues = Omit<Settings, "version" | "local_time_zone" | "needs_text_terms">;
