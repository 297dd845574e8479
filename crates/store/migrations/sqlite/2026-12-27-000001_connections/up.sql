-- What few conversations have: the question after the chat, a customer whom the website vouches for, an import.
CREATE TABLE conversation_extras (
    conversation_id blob PRIMARY KEY REFERENCES conversations ON DELETE CASCADE,
    asked_at integer,
    is_question_over integer NOT NULL DEFAULT 0,
    rating text,
    rating_words text,
    rated_at integer,
    rating_changes integer NOT NULL DEFAULT 0,
    customer_id text,
    customer_name text,
    imported_at integer
) STRICT;

-- Other programs that are told of chats. `events` are names with spaces between.
CREATE TABLE hooks (
    id blob PRIMARY KEY,
    url text NOT NULL,
    events text NOT NULL,
    secrets text NOT NULL,
    failing_since integer,
    off_reason text,
    created_at integer NOT NULL
) STRICT;

-- Webhooks, and transcripts to a mail address. One waits while it has `next_at`; otherwise it has failed if it has
-- `last_error`. No foreign keys: removing a hook or a chat must not fail the transaction that plans a text.
CREATE TABLE outgoing (
    id blob PRIMARY KEY,
    hook_id blob,
    address text,
    event text NOT NULL,
    conversation_id blob,
    body text,
    attempts integer NOT NULL DEFAULT 0,
    next_at integer,
    last_at integer,
    last_status integer,
    last_error text,
    last_ms integer,
    created_at integer NOT NULL
) STRICT;
CREATE INDEX outgoing_due ON outgoing (hook_id, next_at) WHERE next_at IS NOT NULL;
CREATE INDEX outgoing_by_hook ON outgoing (hook_id, id);
CREATE INDEX outgoing_by_conversation ON outgoing (conversation_id);
CREATE UNIQUE INDEX outgoing_started_once ON outgoing (hook_id, conversation_id) WHERE event = 'chat.started';

-- A token acts for the user who made it, and with no more than its own role.
CREATE TABLE api_tokens (
    id blob PRIMARY KEY,
    token_hash blob NOT NULL UNIQUE,
    name text NOT NULL,
    role text NOT NULL,
    user_id blob NOT NULL REFERENCES users ON DELETE CASCADE,
    created_at integer NOT NULL,
    expires_at integer NOT NULL,
    last_used_at integer
) STRICT;
