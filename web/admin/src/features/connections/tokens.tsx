/** The tokens with which the company's own programs call the API. */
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
      title="Your own programs"
      anchor="tokens"
      text="With a token, a program can do what you do here, such as show chats in your own admin pages."
      actions={
        <Button look="quiet" onClick={() => setAdding(true)}>
          Make a token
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
        Every call is described in{" "}
        <a href="/docs" target="_blank" rel="noreferrer">
          the panel’s API
        </a>
        {chatPage && (
          <>
            {" and "}
            <a href={new URL("docs", chatPage).href} target="_blank" rel="noreferrer">
              the chat’s API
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
  const used = last_used_at ? `used ${ago(last_used_at, now)}` : "not used yet";
  const end = `${hasEnded ? "ended" : "ends"} ${day(expires_at)}`;
  const remove = () => api.DELETE("/api/v1/tokens/{id}", { params: { path: { id } } }).then(readTokensAgain);
  return (
    <li className="flush">
      <span className={styles.what}>
        <span className={styles.name}>
          <bdi>{name}</bdi>
          <Badge tone={works && !endsSoon ? "good" : "notice"}>
            {works ? (endsSoon ? "Ends soon" : "Works") : "Does not work"}
          </Badge>
        </span>
        <small>
          {ROLES[role].name} · made by <bdi>{made_by.name}</bdi> · {used} · {end}
        </small>
        {!works && (
          <small>
            {hasEnded ? "It has ended." : "Its maker is disabled."} Make a new one if it is still needed.
          </small>
        )}
      </span>
      <Button look="grey" onClick={() => setAsked(true)}>
        Remove <span className="unseen">token {name}</span>
      </Button>
      <Confirm
        open={isAsked}
        onClose={() => setAsked(false)}
        title={`Remove “${name}”?`}
        action="Remove"
        run={remove}
      >
        The program that has this token is locked out at once.
      </Confirm>
    </li>
  );
}
