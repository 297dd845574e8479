/** Optional features, loaded when typing starts. Sending a message doesn't depend on them. */
import { setJsxFactory } from "../chunk-host.ts";
import { lazyChunk } from "../ui/lazy-chunk.ts";
import { ContactPrompt, ContactStatus, shouldAskForContact } from "./contact-prompt.tsx";
import type { LaterHost, LaterPart, LoginPart, PostChatPart } from "./contract.ts";
import css from "./later.css?inline";
import { asLink, linkify } from "./linkify.tsx";
import { consent } from "./sms-consent.tsx";
import { chime } from "./sound.ts";
import { createUnreadBadge } from "./unread-badge.ts";

/** Filled in by the build. */
declare const AFTER_HASH: string;
declare const LOGIN_HASH: string;

export function start(host: LaterHost): LaterPart {
  setJsxFactory(host);
  host.style(css);
  const postChat = lazyChunk<PostChatPart>(`./after-${AFTER_HASH}.js`, host);
  const login = lazyChunk<LoginPart>(`./login-${LOGIN_HASH}.js`, host);
  return {
    // The widget keeps the phone field in view, which would scroll a post-chat field away.
    isToBeAsked: (state) => shouldAskForContact(state) && !postChat.part?.hasField(state),
    Question: (props) => ContactPrompt(host, props),
    Reach: (props) => ContactStatus(host, props),
    After(props) {
      const { timeline, paused } = props.state;
      if (!timeline.messages.some(({ author }) => author === "agent")) return null;
      if (!paused) void postChat.load();
      return postChat.part ? host.h(postChat.part.After, props) : null;
    },
    consent,
    asLink,
    linked: linkify,
    showCount: createUnreadBadge(host.frame),
    chime,
    vouch(state, act) {
      if (state.paused || !state.identity?.conversationId || !host.login.token()) return;
      void login.load();
      login.part?.vouch(state, act);
    },
  };
}
