/**
 * The contract between the widget and this chunk. An old widget may load a newer chunk, so only make additive changes.
 */
import type { Contact, WidgetInfo } from "@deskbell/api-client";
import type { ComponentChildren, RefObject, VNode } from "preact";
import type { useLayoutEffect, useRef } from "preact/hooks";
import type { ContactInput, Identity } from "../chat/state.ts";
import type { ChunkHost } from "../chunk-host.ts";
import type { Locale } from "../contract.ts";
import type { Login } from "../ports/http-client.ts";

export interface LaterHost extends ChunkHost {
  /** Contains the chat button. */
  frame: HTMLElement;
  useLayoutEffect: typeof useLayoutEffect;
  useRef: typeof useRef;
  /** Pass the widget's props through unchanged. `suggestedPhone` prefills the phone field if no number is known. */
  useFields(
    scene: ChunkProps,
    needsName: boolean,
    onSubmit: (given: ContactInput) => void,
    suggestedPhone: string,
  ): Fields;
  /** Missing in older widgets, which don't call `vouch`. */
  login: Login;
}

interface Fields {
  /** Props to spread on the form. */
  form: { ref: RefObject<HTMLFormElement | null> };
  contact(besideAddress: ComponentChildren): VNode;
  otherWay: VNode;
}

export interface ChunkProps {
  state: {
    identity: Identity | null;
    info: WidgetInfo | null;
    contact: Contact | null;
    contactRefused: boolean;
    paused: boolean;
    presence: { closed: boolean } | null;
    outbox: readonly unknown[];
    historyUpTo: number | null;
    timeline: { upTo: number; messages: readonly { author: string; body: string }[] };
  };
  options: { locale: Locale };
  words: Record<"sending" | "send" | "email" | "emailProblem", string>;
  act: { give(given?: ContactInput): void; readContact(): void };
}

export interface LaterPart {
  isToBeAsked(state: ChunkProps["state"]): boolean;
  Question(props: ChunkProps & { called: boolean; done(): void }): VNode;
  Reach(props: ChunkProps & { change(): void }): VNode | null;
  /** The rating prompt and transcript form below the messages. */
  After(props: ChunkProps): VNode | null;
  consent(business: string, terms: NonNullable<WidgetInfo["text_terms"]>, locale: Locale): VNode;
  /** For older widgets, which detect URLs and long numbers themselves. */
  asLink(text: string, isUrl: boolean): ComponentChildren;
  /** Isolates numbers as left-to-right text. Unless `isPlain`, also links phone numbers and URLs. */
  linked(text: string, isPlain: boolean): ComponentChildren[];
  /** Call after updating the count in the button's accessible name. */
  showCount(count: number): void;
  chime(): void;
  /** Verifies the logged-in visitor's identity with the server. Call before each render. */
  vouch(state: ChunkProps["state"], act: ChunkProps["act"]): void;
}

/** Loaded by this chunk when the host page supplies a token. */
export type LoginPart = Pick<LaterPart, "vouch">;

/** Loaded after an agent first replies. */
export interface PostChatPart {
  After(props: ChunkProps): VNode;
  /** Whether one of its fields is shown. */
  hasField(state: ChunkProps["state"]): boolean;
}
