/** Lists, creates, and revokes API tokens. */

import { formatFullDate, formatTimeAgo } from "@deskbell/core/time/format.ts";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api } from "../../api/client.ts";
import { useNow } from "../../time/use-now.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Section } from "../../ui/section.tsx";
import { ROLES } from "../team/strings.ts";
import { snippetQuery } from "../widget-settings/queries.ts";
import styles from "./page.module.css";
import { type ApiToken, refetchTokens } from "./queries.ts";
import { TokenDialog } from "./token-dialog.tsx";

const EXPIRY_WARNING_MS = 14 * 86_400_000;

export function ApiTokensSection({ tokens }: { tokens: readonly ApiToken[] }) {
  const [isAdding, setAdding] = useState(false);
  const chatPage = useQuery(snippetQuery).data?.page_url;

  return (
    <Section
      title="API tokens"
      anchor="tokens"
      text="Give your apps access to Deskbell, for example to show chats in your own dashboard."
      actions={
        <Button variant="quiet" onClick={() => setAdding(true)}>
          Create token
        </Button>
      }
    >
      {tokens.length > 0 && (
        <ul className="lines">
          {tokens.map((token) => (
            <TokenRow key={token.id} token={token} />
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

function TokenRow({
  token: { id, name, role, read_only, automatic_replies, made_by, works, expires_at, last_used_at },
}: {
  token: ApiToken;
}) {
  const [isConfirming, setConfirming] = useState(false);
  const now = useNow();

  const isExpired = Date.parse(expires_at) <= now;
  const expiresSoon = Date.parse(expires_at) - now < EXPIRY_WARNING_MS;
  const activeLabel = expiresSoon ? "Expires soon" : "Active";
  const used = last_used_at ? `last used ${formatTimeAgo(last_used_at, now)}` : "never used";
  const expiry = `${isExpired ? "expired" : "expires"} ${formatFullDate(expires_at)}`;

  const revoke = () => api.DELETE("/api/v1/tokens/{id}", { params: { path: { id } } }).then(refetchTokens);

  return (
    <li className="flush">
      <span className={`row-text ${styles.summary}`}>
        <span className={styles.name}>
          <bdi>{name}</bdi>
          <Badge tone={works && !expiresSoon ? "good" : "notice"}>{works ? activeLabel : "Inactive"}</Badge>
        </span>
        <small>
          {ROLES[role].name}
          {read_only ? ", read-only" : automatic_replies && ", automatic replies"} · created by{" "}
          <bdi>{made_by.name}</bdi> · {used} · {expiry}
        </small>
        {!works && (
          <small>
            {isExpired
              ? "This token has expired."
              : "This token was created by an account that's no longer active."}{" "}
            Create a new token if you still need one.
          </small>
        )}
      </span>
      <Button variant="gray" onClick={() => setConfirming(true)}>
        Revoke <span className="unseen">token {name}</span>
      </Button>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title={`Revoke “${name}”?`}
        action="Revoke"
        onConfirm={revoke}
      >
        Any app using this token will lose access immediately.
      </ConfirmDialog>
    </li>
  );
}
