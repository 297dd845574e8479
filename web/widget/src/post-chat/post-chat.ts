/** Entry point for ratings and transcripts, loaded after an agent first replies. */

import { setJsxFactory } from "../chunk-host.ts";
import type { PostChatHost, PostChatPart, PostChatProps } from "./contract.ts";
import css from "./post-chat.css?inline";
import { PostChatPanel } from "./post-chat-panel.tsx";
import { PostChatSession } from "./session.ts";

export function start(host: PostChatHost): PostChatPart {
  setJsxFactory(host);
  host.style(css);

  let current: PostChatSession | undefined;
  /** Starts a new session when the visitor changes, so typed input doesn't carry over. */
  const getSession = ({ identity, presence, outbox }: PostChatProps["state"]) => {
    if (!current || current.identity?.token !== identity?.token) {
      current = new PostChatSession(host, identity);
    }
    if (!presence?.closed || outbox.length > 0) {
      current.hideRating();
    }
    return current;
  };

  return {
    After: (props) => PostChatPanel(host, props, getSession(props.state)),
    hasField: (state) => current?.identity?.token === state.identity?.token && getSession(state).hasField,
  };
}
