/**
 * The contract between the widget and its post-chat chunk. An old widget may load a newer chunk, so only make additive
 * changes.
 */
import type { Contact } from "@deskbell/api-client";
import type { VNode } from "preact";
import type { useLayoutEffect, useRef } from "preact/hooks";
import type { Identity } from "../chat/state.ts";
import type { ChunkHost } from "../chunk-host.ts";
import type { Locale } from "../contract.ts";

export interface PostChatHost extends ChunkHost {
  useLayoutEffect: typeof useLayoutEffect;
  useRef: typeof useRef;
}

export interface PostChatProps {
  state: {
    identity: Identity | null;
    contact: Contact | null;
    paused: boolean;
    presence: { closed: boolean } | null;
    outbox: readonly unknown[];
    timeline: { messages: readonly { author: string }[] };
  };
  options: { locale: Locale };
  words: Record<"sending" | "send" | "email" | "emailProblem", string>;
}

export interface PostChatPart {
  /** The rating prompt and transcript form below the messages. */
  After(props: PostChatProps): VNode;
  /** Whether one of its fields is shown. */
  hasField(state: PostChatProps["state"]): boolean;
}
