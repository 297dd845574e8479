/** The chat-api types that clients use. The rest are in the generated file. */
import type { components } from "../dist/chat-api.ts";

type Schemas = components["schemas"];

export type ClientFrame = Schemas["ClientFrame"];
export type ServerFrame = Schemas["ServerFrame"];
export type ServerMessage = Extract<ServerFrame, { type: "message" }>;
export type Message = Schemas["Message"];
export type MessagePage = Schemas["MessagePage"];
export type StartConversation = Schemas["StartConversation"];
export type ConversationStarted = Schemas["ConversationStarted"];
export type SendMessage = Schemas["SendMessage"];
export type WidgetInfo = Schemas["WidgetInfo"];
export type Problem = Schemas["Problem"];
export type Contact = Schemas["Contact"];
export type ChangeContact = Schemas["ChangeContact"];
export type LinkOpened = Schemas["LinkOpened"];
export type AnnouncedFile = Schemas["AnnouncedFile"];
export type StoredFile = Schemas["File"];
export type AfterChat = Schemas["AfterChat"];
export type Rate = Schemas["Rate"];
export type Transcript = Schemas["Transcript"];
