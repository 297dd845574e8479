/** Optional features, loaded when typing starts. Sending a message doesn't depend on them. */
import { drawWith } from "../part.ts";
import { lazy } from "../window/parts.ts";
import { consent } from "./consent.tsx";
import type { AfterPart, LaterHost, LaterPart, LoginPart } from "./contract.ts";
import { drawCount } from "./count.ts";
import css from "./later.css?inline";
import { asLink, linked } from "./links.tsx";
import { isToBeAsked, Question, Reach } from "./reach.tsx";
import { chime } from "./sound.ts";

/** Filled in by the build. */
declare const AFTER_HASH: string;
declare const LOGIN_HASH: string;

export function start(host: LaterHost): LaterPart {
  drawWith(host);
  host.style(css);
  const after = lazy<AfterPart>(`./after-${AFTER_HASH}.js`, host);
  const login = lazy<LoginPart>(`./login-${LOGIN_HASH}.js`, host);
  return {
    // The widget keeps the phone field in view, which would scroll a post-chat field away.
    isToBeAsked: (state) => isToBeAsked(state) && !after.part?.hasField(state),
    Question: (props) => Question(host, props),
    Reach: (props) => Reach(host, props),
    After(scene) {
      const { timeline, paused } = scene.state;
      if (!timeline.messages.some(({ author }) => author === "agent")) return null;
      if (!paused) void after.load();
      return after.part ? host.h(after.part.After, scene) : null;
    },
    consent,
    asLink,
    linked,
    showCount: drawCount(host.frame),
    chime,
    vouch(state, act) {
      if (state.paused || !state.identity?.conversationId || !host.login.token()) return;
      void login.load();
      login.part?.vouch(state, act);
    },
  };
}
