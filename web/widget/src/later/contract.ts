/** What the window and this part agree on. A window may meet the part of a later release: add to this, change nothing. */
import type { Contact, WidgetInfo } from "@deskbell/api-client";
import type { ComponentChildren, RefObject, VNode } from "preact";
import type { useLayoutEffect, useRef } from "preact/hooks";
import type { Given, Identity } from "../chat/state.ts";
import type { Locale } from "../contract.ts";
import type { Host } from "../part.ts";
import type { Login } from "../ports/server.ts";

export interface LaterHost extends Host {
  /** The button is in it. */
  frame: HTMLElement;
  useLayoutEffect: typeof useLayoutEffect;
  useRef: typeof useRef;
  /** Takes the scene as the window gave it. `offered` stands in the field for the number while no other is known. */
  useFields(scene: Scene, needsName: boolean, handIn: (given: Given) => void, offered: string): Fields;
  /** Windows of earlier releases lack it, and do not call `vouch`. */
  login: Login;
}

interface Fields {
  /** The properties of the form. */
  form: { ref: RefObject<HTMLFormElement | null> };
  contact(besideAddress: ComponentChildren): VNode;
  otherWay: VNode;
}

export interface Scene {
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
  act: { give(given?: Given): void; readContact(): void };
}

export interface LaterPart {
  isToBeAsked(state: Scene["state"]): boolean;
  Question(props: Scene & { called: boolean; done(): void }): VNode;
  Reach(props: Scene & { change(): void }): VNode | null;
  /** "Did we help you?" and "Send me this chat", under the messages. */
  After(props: Scene): VNode | null;
  consent(company: string, terms: NonNullable<WidgetInfo["text_terms"]>, locale: Locale): VNode;
  /** For windows of earlier releases, which find addresses and long numbers themselves. */
  asLink(text: string, isAddress: boolean): ComponentChildren;
  /** A text with its numbers set apart; unless it `isPlain`, they and its addresses are links. */
  linked(text: string, isPlain: boolean): ComponentChildren[];
  /** To be called once the button's name has the count. */
  showCount(count: number): void;
  chime(): void;
  /** Sees to it that the server knows who is logged in. To be called before each drawing. */
  vouch(state: Scene["state"], act: Scene["act"]): void;
}

/** What this part fetches in turn where the page has a token. */
export type LoginPart = Pick<LaterPart, "vouch">;

/** What it fetches once a person has answered. */
export interface AfterPart {
  After(props: Scene): VNode;
  /** Whether one of its fields is shown. */
  hasField(state: Scene["state"]): boolean;
}
