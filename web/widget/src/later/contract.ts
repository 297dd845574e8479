/** What the window and this part agree on. A window may meet the part of a later release: add to this, change nothing. */
import type { Contact, WidgetInfo } from "@deskbell/api-client";
import type { ComponentChildren, RefObject, VNode } from "preact";
import type { useLayoutEffect, useRef } from "preact/hooks";
import type { Given, Identity } from "../chat/state.ts";
import type { Locale } from "../contract.ts";
import type { Host } from "../part.ts";

export interface LaterHost extends Host {
  /** The button is in it. */
  frame: HTMLElement;
  useLayoutEffect: typeof useLayoutEffect;
  useRef: typeof useRef;
  /** Takes the scene as the window gave it. `offered` stands in the field for the number while no other is known. */
  useFields(scene: Scene, needsName: boolean, handIn: (given: Given) => void, offered: string): Fields;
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
    historyUpTo: number | null;
    timeline: { upTo: number; messages: readonly { author: string; body: string }[] };
  };
  options: { locale: Locale };
  words: { sending: string };
  act: { give(given?: Given): void; readContact(): void };
}

export interface LaterPart {
  isToBeAsked(state: Scene["state"]): boolean;
  Question(props: Scene & { called: boolean; done(): void }): VNode;
  Reach(props: Scene & { change(): void }): VNode;
  consent(company: string, terms: NonNullable<WidgetInfo["text_terms"]>, locale: Locale): VNode;
  /** An address or a long number from an answer, as a link if it is one. */
  asLink(text: string, isAddress: boolean): ComponentChildren;
  /** To be called once the button's name has the count. */
  showCount(count: number): void;
  chime(): void;
}
