/** Lists, creates, and revokes API tokens. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/button.tsx";
import { Confirm } from "../../ui/confirm.tsx";
import { Section } from "../../ui/section.tsx";
import { useNow } from "../../ui/time.tsx";
import { ago, day } from "../../ui/when.ts";
import { ROLES } from "../team/words.ts";
import { snippetQuery } from "../website/queries.ts";
import styles from "./page.module.css";
import { readTokensAgain, type Token } from "./queries.ts";
import { TokenDialog } from "./token-dialog.tsx";

const SOON_MS = 14 * 86_400_000;

export function Tokens({ tokens }: { tokens: readonly Token[] }) {
  const [isAdding, setAdding] = useState(false);
  const chatPage = useQuery(snippetQuery).data?.page_url;
  return (
    <Section
      title="API tokens"
      anchor="tokens"
      text="Give your apps access to Deskbell, for example to show chats in your own dashboard."
      actions={
        <Button look="quiet" onClick={() => setAdding(true)}>
          Create token
        </Button>
      }
    >
      {tokens.length > 0 && (
        <ul className="lines">
          {tokens.map((token) => (
            <Row key={token.id} token={token} />
          ))}
        </ul>
      )}
      <p>
        See the documentation for{" "}
        <a href="/docs" target="_blank" rel="noreferrer">
          the Admin API
        </a>
        {chatPage && (
          <>
            {" and "}
            <a href={new URL("docs", chatPage).href} target="_blank" rel="noreferrer">
              the Chat API
            </a>
          </>
        )}
        .
      </p>
      {isAdding && <TokenDialog onClose={() => setAdding(false)} />}
    </Section>
  );
}

function Row({ token: { id, name, role, made_by, works, expires_at, last_used_at } }: { token: Token }) {
  const [isAsked, setAsked] = useState(false);
  const now = useNow();
  const hasEnded = Date.parse(expires_at) <= now;
  const endsSoon = Date.parse(expires_at) - now < SOON_MS;
  const used = last_used_at ? `last used ${ago(last_used_at, now)}` : "never used";
  const end = `${hasEnded ? "expired" : "expires"} ${day(expires_at)}`;
  const remove = () => api.DELETE("/api/v1/tokens/{id}", { params: { path: { id } } }).then(readTokensAgain);
  return (
    <li className="flush">
      <span className={styles.what}>
        <span className={styles.name}>
          <bdi>{name}</bdi>
          <Badge tone={works && !endsSoon ? "good" : "notice"}>
            {works ? (endsSoon ? "Expires soon" : "Active") : "Inactive"}
          </Badge>
        </span>
        <small>
          {ROLES[role].name} · created by <bdi>{made_by.name}</bdi> · {used} · {end}
        </small>
        {!works && (
          <small>
            {hasEnded
              ? "This token has expired."
              : "This token was created by an account that's no longer active."}{" "}
            Create a new token if you still need one.
          </small>
        )}
      </span>
      <Button look="grey" onClick={() => setAsked(true)}>
        Revoke <span className="unseen">token {name}</span>
      </Button>
      <Confirm
        open={isAsked}
        onClose={() => setAsked(false)}
        title={`Revoke “${name}”?`}
        action="Revoke"
        run={remove}
      >
        Any app using this token will lose access immediately.
      </Confirm>
    </li>
  );
}
