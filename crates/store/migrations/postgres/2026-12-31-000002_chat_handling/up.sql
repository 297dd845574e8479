-- What the team last did about a chat. `Handling` in crates/domain/src/conversations/owner.rs explains the columns.
CREATE TABLE chat_handling (
    conversation_id uuid NOT NULL PRIMARY KEY REFERENCES conversations ON DELETE CASCADE,
    handler_id uuid,
    handled_at timestamptz NOT NULL,
    claimed_seq bigint,
    is_confirmed boolean NOT NULL,
    restarted_at timestamptz,
    repeated_at timestamptz,
    -- A time in the future shows that a wrong clock set the chat's timers.
    updated_at timestamptz NOT NULL
);
CREATE INDEX chat_handling_updated ON chat_handling (updated_at);
