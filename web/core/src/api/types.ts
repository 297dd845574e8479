/** Aliases for the admin-api schema types. */
import type { Schemas } from "@deskbell/api-client/admin";

export type Person = Schemas["Person"];
/** The current user, including their login methods. */
export type Me = Schemas["Me"];
export type Conversation = Schemas["Conversation"];
export type ConversationStatus = Schemas["ConversationStatus"];
export type ConversationPage = Schemas["ConversationPage"];
export type EditContact = Schemas["EditContact"];
export type Assign = Schemas["Assign"];
export type Outcome = Schemas["Outcome"];
export type FollowUp = Schemas["FollowUp"];
export type Message = Schemas["Message"];
/** An attachment. */
export type ChatFile = Schemas["ChatFile"];
export type Attachment = Schemas["Attachment"];
export type Note = Schemas["Note"];
export type Delivery = Schemas["Delivery"];
export type TimelineEntry = Schemas["TimelineEntry"];
export type QuickReplies = Schemas["QuickReplies"];
export type QuickReply = Schemas["QuickReply"];
/** A teammate. Login methods are visible only to administrators. */
export type Member = Schemas["User"];
export type Invitation = Schemas["Invitation"];
/** Describes an invitation or password reset link. */
export type InvitationDetails = Schemas["InvitationDetails"];
/** A link for one user. The server returns it only once. */
export type ResetLink = Schemas["ResetLink"];
export type Passkey = Schemas["Passkey"];
export type TotpSecret = Schemas["TotpSecret"];
export type WidgetSettings = Schemas["WidgetSettings"];
export type Position = Schemas["WidgetPosition"];
export type HealthItem = Schemas["HealthItem"];
